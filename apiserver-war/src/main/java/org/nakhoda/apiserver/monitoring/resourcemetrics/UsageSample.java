package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Duration;
import java.time.Instant;

/**
 * What a node or a container had used at a time, by the node's clock.
 *
 * @param cpu the time of all CPUs together since it started
 * @param memoryBytes its working set
 * @param started {@link Instant#EPOCH} if that is not known
 */
record UsageSample(Instant time, Duration cpu, long memoryBytes, Instant started) {}
