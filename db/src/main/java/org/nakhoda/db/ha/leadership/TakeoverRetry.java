package org.nakhoda.db.ha.leadership;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetrySchedule;

/**
 * What an elected master does when it fails to begin leading: it backs off, and hands over if it cannot write to the shared database
 * while another master can. The backoff outlasts the term, so leadership cannot circle quickly among masters that all fail. Used by
 * one thread.
 */
public final class TakeoverRetry {
    private static final Duration FIRST_DELAY = Duration.ofMillis(200);

    /** Short, because the cluster accepts no writes meanwhile. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(2);

    private final String self;
    private final Predicate<String> reachesDatabase;
    private final RetrySchedule backoff;
    private int turn;

    /** @param reachesDatabase whether a master, which may be this one, can write to the shared database now; may take seconds */
    public TakeoverRetry(String self, Predicate<String> reachesDatabase, LongSupplier nanoTime) {
        this.self = self;
        this.reachesDatabase = reachesDatabase;
        this.backoff = new RetrySchedule(new Backoff(FIRST_DELAY, LONGEST_DELAY), nanoTime);
    }

    public boolean due() {
        return backoff.due();
    }

    public void failed() {
        backoff.failed();
    }

    /** Some master leads. */
    public void reset() {
        backoff.reset();
    }

    /**
     * Asks the next of the other voters in turn; only one, so that timeouts do not hold up this master's next attempt. This master is
     * checked last: if the database has just come back for all, it stays.
     */
    public Optional<String> successor(Collection<String> voters) {
        List<String> others =
                voters.stream().filter(name -> !name.equals(self)).sorted().toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        String candidate = others.get(Math.floorMod(turn++, others.size()));
        return reachesDatabase.test(candidate) && !reachesDatabase.test(self)
                ? Optional.of(candidate)
                : Optional.empty();
    }
}
