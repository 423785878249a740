package org.nakhoda.db.ha;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nakhoda.db.ha.MasterGroup.Role;
import org.nakhoda.db.ha.leadership.LeaderTermLoop;

/**
 * What a master is among the masters, with its time of leading while it has one; for who asks, and for who waits until it leads. One
 * thread moves it from role to role; anybody may find that the time of leading is broken.
 */
final class CurrentMasterRole {
    private static final Duration LOOK = Duration.ofMillis(20);

    private final Object changes = new Object();
    private volatile Role role = Role.FOLLOWING;
    private volatile LeaderTermLoop tenure;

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

    void lead(LeaderTermLoop begun) {
        tenure = begun;
        become(Role.LEADING);
    }

    void endTenure() {
        LeaderTermLoop old = tenure;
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
    Optional<LeaderTermLoop> tenure() {
        return Optional.ofNullable(tenure).filter(t -> role == Role.LEADING && !broken);
    }

    /** The last one that began, whatever has become of it. */
    Optional<LeaderTermLoop> latest() {
        return Optional.ofNullable(tenure);
    }

    /**
     * {@link #tenure()}, which is waited for.
     *
     * @param coming whether it is still to be expected; cheap
     */
    Optional<LeaderTermLoop> tenureWithin(Duration patience, BooleanSupplier coming) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        synchronized (changes) {
            while (tenure().isEmpty() && coming.getAsBoolean() && System.nanoTime() - deadline < 0) {
                changes.wait(LOOK.toMillis());
            }
        }
        return tenure();
    }
}
