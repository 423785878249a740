package org.nakhoda.db;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.nakhoda.db.store.Rollback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports each {@link Rollback} in the log, in the metrics and to the listener that writes Events. */
final class RollbackReporter {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackReporter.class);

    private final AtomicLong replayed = new AtomicLong();
    private final AtomicLong losses = new AtomicLong();

    private volatile Consumer<Rollback> listener = rollback -> {};

    /** @param newListener runs on the writer's thread and must not block */
    void listen(Consumer<Rollback> newListener) {
        listener = newListener;
    }

    void report(Rollback rollback) {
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
