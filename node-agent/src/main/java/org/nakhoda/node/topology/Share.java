package org.nakhoda.node.topology;

/** What a container has been given of a supply. */
public interface Share {
    Demand demand();
}
