package org.nakhoda.node.stats;

/** The available amount of a resource that can run short. */
public record ResourceAvailability(long available, long capacity) {}
