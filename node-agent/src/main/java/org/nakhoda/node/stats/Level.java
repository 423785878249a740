package org.nakhoda.node.stats;

/** How much is left of something that can run short. */
public record Level(long available, long capacity) {}
