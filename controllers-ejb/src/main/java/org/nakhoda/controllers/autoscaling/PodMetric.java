package org.nakhoda.controllers.autoscaling;

import java.time.Duration;
import java.time.Instant;

/**
 * What one pod used.
 *
 * @param milli in thousandths of the metric's unit
 * @param at the end of the window over which it was measured
 */
record PodMetric(long milli, Instant at, Duration window) {}
