package org.nakhoda.db;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.nakhoda.db.store.DatabaseRollback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports each {@link DatabaseRollback} in the log, in the metrics and to the listener that writes Events. */
final class RollbackReporter {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackReporter.class);

    private final AtomicLong replayed = new AtomicLong();
    private final AtomicLong losses = new AtomicLong();

    private volatile Consumer<DatabaseRollback> listener = rollback -> {};

    /** @param newListener runs on the writer's thread and must not block */
    void listen(Consumer<DatabaseRollback> newListener) {
        listener = newListener;
    }

    void report(DatabaseRollback rollback) {
        replayed.addAndGet(rollback.replayed());
        if (rollback.lost()) {
            losses.incrementAndGet();
            LOG.error("{}", rollback.message());
        } else {
            LOG.warn("{}", rollback.message());
        }
        listener.accept(rollback);
    }

    long replayed() {
        return replayed.get();
    }

    long losses() {
        return losses.get();
    }
}
