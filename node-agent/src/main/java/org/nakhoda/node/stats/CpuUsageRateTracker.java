package org.nakhoda.node.stats;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * How much of the processors each control group uses, in billionths of one, between the last two samples. Samples are taken at
 * even intervals and not by who asks, so that everybody sees the same.
 */
final class CpuUsageRateTracker {
    private final Object lock = new Object();

    @GuardedBy("lock")
    private Map<String, Long> used = Map.of();

    @GuardedBy("lock")
    private Map<String, Long> rates = Map.of();

    @GuardedBy("lock")
    private Instant sampled = Instant.EPOCH;

    /** @param nanos what each group has used so far; groups that are not in it are forgotten */
    void sample(Map<String, Long> nanos, Instant now) {
        synchronized (lock) {
            double seconds = Duration.between(sampled, now).toNanos() / 1e9;
            if (seconds <= 0) {
                return;
            }
            Map<String, Long> fresh = new HashMap<>();
            nanos.forEach((group, total) -> {
                Long before = used.get(group);
                // less than before is another group of the same name
                if (before != null && total >= before) {
                    fresh.put(group, Math.round((total - before) / seconds));
                }
            });
            used = Map.copyOf(nanos);
            rates = fresh;
            sampled = now;
        }
    }

    /** Empty for what is younger than two samples. */
    OptionalLong of(String group) {
        synchronized (lock) {
            Long rate = rates.get(group);
            return rate == null ? OptionalLong.empty() : OptionalLong.of(rate);
        }
    }
}
