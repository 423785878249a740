package org.nakhoda.client.reconcile;

import java.time.Duration;
import java.util.Optional;

/**
 * How a successful reconciliation ended.
 *
 * @param again when to look again though nothing may have changed; empty if only a change can make work
 */
public record Result(Optional<Duration> again) {
    private static final Duration SHORTEST_POLL = Duration.ofSeconds(1);
    private static final Result DONE = new Result(Optional.empty());

    public static Result done() {
        return DONE;
    }

    public static Result after(Duration delay) {
        return new Result(Optional.of(delay));
    }

    /**
     * For a wait that no informer ends and that may last for days. The delay is a tenth of the time waited so far, which is a backoff
     * without state: at least a second, at most {@code longest}.
     */
    public static Result poll(Duration waited, Duration longest) {
        Duration tenth = waited.dividedBy(10);
        if (tenth.compareTo(SHORTEST_POLL) < 0) {
            return after(SHORTEST_POLL);
        }
        return after(tenth.compareTo(longest) < 0 ? tenth : longest);
    }

    /** The one that looks again sooner. */
    public Result orSooner(Result other) {
        if (again.isEmpty()) {
            return other;
        }
        return other.again.isEmpty() || again.get().compareTo(other.again.get()) <= 0 ? this : other;
    }
}
