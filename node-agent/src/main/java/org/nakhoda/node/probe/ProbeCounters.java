package org.nakhoda.node.probe;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.node.activity.DurationHistogram;
import org.nakhoda.node.runtime.PodIdentity;

/** Counts probe results. The counts of a container go on when it is restarted, and end with the pod. */
public final class ProbeCounters {
    /** @param type {@code Startup}, {@code Liveness} or {@code Readiness} */
    public record Subject(PodIdentity pod, String container, String type) {}

    /** @param times of the successful ones */
    public record Count(long successful, long failed, DurationHistogram times) {
        private static final Count NONE = new Count(0, 0, DurationHistogram.USUAL);

        private Count and(boolean success, Duration took) {
            return success
                    ? new Count(successful + 1, failed, times.and(took))
                    : new Count(successful, failed + 1, times);
        }
    }

    private final Map<Subject, Count> counts = new ConcurrentHashMap<>();

    void count(Subject subject, boolean success, Duration took) {
        counts.compute(subject, (same, before) -> (before == null ? Count.NONE : before).and(success, took));
    }

    void forget(String podUid) {
        counts.keySet().removeIf(subject -> subject.pod().uid().equals(podUid));
    }

    public Map<Subject, Count> counts() {
        return Map.copyOf(counts);
    }
}
