package org.nakhoda.node.activity;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.DoubleStream;

/** Counts and durations of the agent's operations since it started. The sorts of a kind are few, and never the names of pods. */
public final class OperationMetrics {
    /** The sort of a pod that has a user namespace. */
    public static final String USER_NAMESPACE = "user-namespace";

    private final Map<Key, DurationHistogram> counters = new ConcurrentHashMap<>();

    private record Key(Kind kind, String sort) {}

    public enum Kind {
        RUNTIME_CALL,
        RUNTIME_FAILURE,
        /** From the first news of a pending pod until it runs. */
        POD_START,
        POD_TURN,
        /** A comparison of the runtime's lists with the last ones. */
        RELIST,
        /** From the beginning of one to that of the next. */
        RELIST_INTERVAL,
        /** A change of a pod's cgroup. */
        CGROUP,
        /** An attempt to start a sandbox. */
        SANDBOX,
        SANDBOX_FAILURE,
        CONTAINER_FAILURE,
        EVICTION
    }

    /** The kubelet's bounds, so that the figures of a cluster's nodes can be added up whatever runs on them. */
    private static DurationHistogram none(Kind kind) {
        return switch (kind) {
            case RUNTIME_CALL ->
                DurationHistogram.between(DoubleStream.iterate(0.005, bound -> bound * 2.5)
                        .limit(14)
                        .toArray());
            case POD_START ->
                DurationHistogram.between(
                        0.5, 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, 45, 60, 120, 180, 240, 300, 360, 480, 600, 900, 1200,
                        1800, 2700, 3600);
            case POD_TURN, CGROUP, RELIST, RELIST_INTERVAL -> DurationHistogram.USUAL;
            case RUNTIME_FAILURE, SANDBOX, SANDBOX_FAILURE, CONTAINER_FAILURE, EVICTION -> DurationHistogram.between();
        };
    }

    /** @param began by {@link System#nanoTime} */
    public void ended(Kind kind, String sort, long began) {
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        counters.compute(new Key(kind, sort), (same, before) -> (before == null ? none(kind) : before).and(took));
    }

    public void happened(Kind kind, String sort) {
        ended(kind, sort, System.nanoTime());
    }

    /** By sort. */
    public SortedMap<String, DurationHistogram> of(Kind kind) {
        SortedMap<String, DurationHistogram> sorts = new TreeMap<>();
        counters.forEach((key, times) -> {
            if (key.kind == kind) {
                sorts.put(key.sort, times);
            }
        });
        return sorts;
    }
}
