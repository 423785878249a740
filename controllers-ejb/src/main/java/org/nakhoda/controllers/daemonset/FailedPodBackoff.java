package org.nakhoda.controllers.daemonset;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.retry.Backoff;

/** How soon a daemon that fails is replaced on a node: after a second, and then half as often each time. */
final class FailedPodBackoff {
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(15));

    /** After so long without a failure the next one is the first one again. */
    private static final Duration FORGIVEN = Duration.ofMinutes(30);

    private record Failures(int count, Instant last) {
        Instant next() {
            return count == 0 ? last : last.plus(PAUSES.delay(count - 1));
        }
    }

    private final Map<String, Failures> failures = new ConcurrentHashMap<>();

    /**
     * Notes a replacement if it is due.
     *
     * @param place the template on its node
     * @return how long to wait; zero if it may be replaced now
     */
    Duration untilRetry(String place, Instant now) {
        failures.values().removeIf(known -> known.last().plus(FORGIVEN).isBefore(now));
        Failures known = failures.getOrDefault(place, new Failures(0, now));
        if (known.next().isAfter(now)) {
            return Duration.between(now, known.next());
        }
        failures.put(place, new Failures(known.count() + 1, now));
        return Duration.ZERO;
    }
}
