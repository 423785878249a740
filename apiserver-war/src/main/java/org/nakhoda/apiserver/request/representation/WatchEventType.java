package org.nakhoda.apiserver.request.representation;

/** The type of a watch event. */
public enum WatchEventType {
    ADDED,
    MODIFIED,
    DELETED,
    BOOKMARK,
    ERROR
}
