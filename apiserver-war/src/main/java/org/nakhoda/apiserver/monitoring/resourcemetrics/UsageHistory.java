package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How the usage of a node or a container went in the last hour: a point a minute, or fewer in a large cluster, so that all
 * hours together have at most {@link #ALL_POINTS} points, which take 24 MB. Immutable.
 */
final class UsageHistory {
    static final UsageHistory EMPTY = new UsageHistory(new long[0]);
    /** Of all nodes and containers together. */
    static final int ALL_POINTS = 1_000_000;

    private static final int MOST = 60;
    private static final long LENGTH = Duration.ofHours(1).toMillis();
    /** Time in milliseconds, CPU time in nanoseconds, bytes of memory. */
    private static final int WIDTH = 3;

    private final long[] values;

    private UsageHistory(long[] values) {
        this.values = values;
    }

    /** What had been used at a time. */
    record Point(Instant time, Duration cpu, long memoryBytes) {}

    /** How many points each may have if there are so many nodes and containers; 0 if there are too many for any. */
    static int pointsEach(int curves) {
        return Math.min(MOST, ALL_POINTS / Math.max(1, curves));
    }

    /** The hour that ends with a sample. The sample itself becomes a point if the last one is old enough. */
    UsageHistory with(UsageSample sample, int most) {
        if (most == 0) {
            return EMPTY;
        }
        long time = sample.time().toEpochMilli();
        int count = values.length / WIDTH;
        // a clock that was set back begins anew
        int first = count > 0 && values[(count - 1) * WIDTH] > time ? count : 0;
        while (first < count && values[first * WIDTH] <= time - LENGTH) {
            first++;
        }
        boolean due = first == count || time - values[(count - 1) * WIDTH] >= LENGTH / most;
        first = Math.max(first, count - most + (due ? 1 : 0));
        if (!due && first == 0) {
            return this;
        }
        long[] next = Arrays.copyOfRange(values, first * WIDTH, (count + (due ? 1 : 0)) * WIDTH);
        if (due) {
            next[next.length - WIDTH] = time;
            next[next.length - 2] = sample.cpu().toNanos();
            next[next.length - 1] = sample.memoryBytes();
        }
        return new UsageHistory(next);
    }

    /** The oldest first. */
    List<Point> points() {
        return IntStream.range(0, values.length / WIDTH)
                .map(i -> i * WIDTH)
                .mapToObj(at ->
                        new Point(Instant.ofEpochMilli(values[at]), Duration.ofNanos(values[at + 1]), values[at + 2]))
                .toList();
    }
}
