package org.nakhoda.db.ha;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nakhoda.db.ha.MasterGroup.Role;
import org.nakhoda.db.ha.leadership.LeaderTerm;

/**
 * What a master is among the masters, with its time of leading while it has one; for who asks, and for who waits until it leads. One
 * thread moves it from role to role; anybody may find that the time of leading is broken.
 */
final class CurrentRole {
    private static final Duration LOOK = Duration.ofMillis(20);

    private final Object changes = new Object();
    private volatile Role role = Role.FOLLOWING;
    private volatile LeaderTerm tenure;

    /** The writer or the database was taken away: leading has to begin anew, or ends. */
    private volatile boolean broken;

    boolean is(Role asked) {
        return role == asked;
    }

    Role role() {
        return role;
    }

    void become(Role next) {
        role = next;
        synchronized (changes) {
            changes.notifyAll();
        }
    }

    void lead(LeaderTerm begun) {
        tenure = begun;
        become(Role.LEADING);
    }

    void endTenure() {
        LeaderTerm old = tenure;
        if (old != null) {
            old.close();
        }
        tenure = null;
    }

    void broke() {
        broken = true;
    }

    void mended() {
        broken = false;
    }

    /** While this master leads and its store takes writes. */
    Optional<LeaderTerm> tenure() {
        return Optional.ofNullable(tenure).filter(t -> role == Role.LEADING && !broken);
    }

    /** The last one that began, whatever has become of it. */
    Optional<LeaderTerm> latest() {
        return Optional.ofNullable(tenure);
    }

    /**
     * {@link #tenure()}, which is waited for.
     *
     * @param coming whether it is still to be expected; cheap
     */
    Optional<LeaderTerm> tenureWithin(Duration patience, BooleanSupplier coming) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        synchronized (changes) {
            while (tenure().isEmpty() && coming.getAsBoolean() && System.nanoTime() - deadline < 0) {
                changes.wait(LOOK.toMillis());
            }
        }
        return tenure();
    }
}
