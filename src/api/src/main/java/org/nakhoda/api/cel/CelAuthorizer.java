package org.nakhoda.api.cel;

/** What somebody may do, as expressions ask it. */
public interface CelAuthorizer {
    record Answer(boolean allowed, String reason) {}

    Answer onPath(String verb, String path);

    Answer onResource(String verb, String group, String resource, String subresource, String namespace, String name);

    /** Those of a service account instead. */
    CelAuthorizer ofServiceAccount(String namespace, String name);
}
