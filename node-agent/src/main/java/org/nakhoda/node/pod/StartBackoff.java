package org.nakhoda.node.pod;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.retry.Backoff;

/**
 * When the containers of one pod that could not be created or started are tried again. A timer alone is not enough: each failed attempt
 * makes the runtime send events, which wake the pod's loop at once. Not thread-safe.
 */
final class StartBackoff {
    /** The kubelet retries every 10 s. */
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

    private record Failures(int count, Instant retryAt) {}

    private final Map<String, Failures> failures = new HashMap<>();

    /** Empty if the container may be tried now. */
    Optional<Instant> heldUntil(String container, Instant now) {
        return Optional.ofNullable(failures.get(container))
                .map(Failures::retryAt)
                .filter(now::isBefore);
    }

    /** @return when to try again */
    Instant failed(String container, Instant now) {
        int before = failures.containsKey(container) ? failures.get(container).count() : 0;
        Instant retryAt = now.plus(BACKOFF.delay(before));
        failures.put(container, new Failures(before + 1, retryAt));
        return retryAt;
    }

    void started(String container) {
        failures.remove(container);
    }
}
