package org.nakhoda.node.activity;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The number and durations of one kind of operation.
 *
 * @param bounds in seconds
 * @param within how often it took no longer than each of them
 * @param seconds all of it together
 */
public record DurationHistogram(List<Double> bounds, List<Long> within, long count, double seconds) {
    /** None yet, between the bounds that Prometheus has unless it is told others. */
    public static final DurationHistogram USUAL = between(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10);

    static DurationHistogram between(double... bounds) {
        return new DurationHistogram(
                DoubleStream.of(bounds).boxed().toList(), Collections.nCopies(bounds.length, 0L), 0, 0);
    }

    public DurationHistogram and(Duration took) {
        double more = took.toNanos() / 1e9;
        return new DurationHistogram(
                bounds,
                IntStream.range(0, bounds.size())
                        .mapToObj(i -> within.get(i) + (more <= bounds.get(i) ? 1 : 0))
                        .toList(),
                count + 1,
                seconds + more);
    }
}
