package org.nakhoda.db.writer;

import java.time.Instant;
import java.util.function.LongSupplier;
import org.hibernate.LockMode;
import org.hibernate.StatelessSession;
import org.nakhoda.db.schema.Leadership;

/** The row that fences writers: who leads holds it shared in every transaction, who begins to lead takes it alone. */
public final class LeadershipRow {
    private LeadershipRow() {}

    /**
     * Begins a new epoch. When this returns no transaction of an earlier epoch is under way and none will succeed.
     *
     * @param holder who leads now, for people
     */
    public static long begin(StatelessSession session, String holder, Instant now) {
        return inTransaction(session, () -> {
            Leadership leadership = session.get(Leadership.class, Leadership.ID, LockMode.PESSIMISTIC_WRITE);
            leadership.passTo(holder, now);
            session.update(leadership);
            return leadership.epoch();
        });
    }

    /**
     * The same for an epoch that the masters have agreed on.
     *
     * @throws IllegalStateException if a later one has begun
     */
    public static void begin(StatelessSession session, long epoch, String holder, Instant now) {
        inTransaction(session, () -> {
            Leadership leadership = session.get(Leadership.class, Leadership.ID, LockMode.PESSIMISTIC_WRITE);
            leadership.passTo(epoch, holder, now);
            session.update(leadership);
            return epoch;
        });
    }

    /**
     * Waits until no transaction of any epoch is under way, and begins this epoch again if the database has lost its beginning.
     *
     * @return false if a later epoch has begun
     */
    static boolean resume(StatelessSession session, long epoch, String holder, Instant now) {
        if (read(session) > epoch) {
            // a deposed leader takes no lock that its successor would have to wait for
            return false;
        }
        long current = inTransaction(session, () -> {
            Leadership leadership = session.get(Leadership.class, Leadership.ID, LockMode.PESSIMISTIC_WRITE);
            if (leadership.epoch() < epoch) {
                leadership.passTo(epoch, holder, now);
                session.update(leadership);
            }
            return leadership.epoch();
        });
        return current == epoch;
    }

    /** The epoch as it is, without waiting for anybody. */
    static long read(StatelessSession session) {
        return inTransaction(
                session, () -> session.get(Leadership.class, Leadership.ID).epoch());
    }

    private static long inTransaction(StatelessSession session, LongSupplier work) {
        session.beginTransaction();
        try {
            long result = work.getAsLong();
            session.getTransaction().commit();
            return result;
        } catch (RuntimeException e) {
            if (session.getTransaction().isActive()) {
                session.getTransaction().rollback();
            }
            throw e;
        }
    }
}
