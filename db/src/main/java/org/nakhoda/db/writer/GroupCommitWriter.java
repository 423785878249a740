package org.nakhoda.db.writer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.hibernate.HibernateException;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.db.history.HistoryCompactor;
import org.nakhoda.db.schema.DatabaseErrors;
import org.nakhoda.db.store.CommitObserver;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoreException.Reason;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import org.nakhoda.db.watch.WatchCache;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that commits writes in batches. It gives revisions in commit order and never gives one twice that could have been committed.
 *
 * <pre>
 *               connection lost, a commit with a warning, or changes missing
 *   LEADING ───────────────────────────────────────────────> RECOVERING
 *    │ │  <───────────────────────────────────────────────────┘  │  │
 *    │ │    reconnected, no transaction under way, and memory     │  │
 *    │ │    and database agree ({@link MemoryDatabaseReconciler})       │  │
 *    │ └───────── a statement found another epoch ──> DEPOSED <───┘  │
 *    │                                                 │             │
 *    └──────────────────── close ──────────────> CLOSED <────────────┘
 * </pre>
 *
 * <p>While it recovers, writes fail with UNAVAILABLE: they were not done. Those of the batch whose connection broke have
 * failed with UNKNOWN_OUTCOME. DEPOSED, to which {@link #depose} leads from anywhere, is final: to lead again takes another
 * writer.
 */
public final class GroupCommitWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommitWriter.class);
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(100);

    /** For an external database, which others use too. The embedded one is retried without backoff: all writes wait for its restart. */
    private static final Duration LONGEST_RECONNECT_PAUSE = Duration.ofSeconds(1);

    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration CHORES_INTERVAL = Duration.ofSeconds(10);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(60);

    /** A batch is copied several times on its way to the database. */
    static final long BATCH_BYTES = 4 << 20;

    private enum Phase {
        LEADING,
        RECOVERING,
        DEPOSED,
        CLOSED
    }

    private final WatchCache feed;
    private final WriterConnection journal;
    private final MemoryDatabaseReconciler reconciler;
    private final long epoch;
    private final String holder;
    private final int batchMax;
    private final BlockingQueue<PendingWrite> queue;
    private final Thread thread;
    private final CommitObserver observer;
    private final CapacityGuard capacity;
    private final CommitDelay delay = new CommitDelay();

    private final Object phaseLock = new Object();

    /** Written under the lock, read without. */
    private volatile Phase phase = Phase.LEADING;

    @GuardedBy("phaseLock")
    private boolean deposed;

    private volatile boolean closing;

    private volatile boolean skipRequested;

    /** Why the last attempt to reconnect failed; empty once one has succeeded. */
    private volatile Optional<String> lastError = Optional.empty();

    private final RetryDelays reconnects;

    /** The next revision to give; touched by the writer's thread only. */
    private Revision next;

    private long choresAt;
    private long usedAt = System.nanoTime();

    public GroupCommitWriter(
            WatchCache feed,
            WriterConnection journal,
            MemoryDatabaseReconciler reconciler,
            long epoch,
            String holder,
            int batchMax,
            int queueMax,
            CapacityGuard capacity,
            CommitObserver observer) {
        this.capacity = capacity;
        this.observer = observer;
        this.feed = feed;
        this.journal = journal;
        this.reconnects = new RetryDelays(
                new Backoff(RECONNECT_PAUSE, journal.external() ? LONGEST_RECONNECT_PAUSE : RECONNECT_PAUSE));
        this.reconciler = reconciler;
        this.epoch = epoch;
        this.holder = holder;
        this.batchMax = batchMax;
        this.queue = new LinkedBlockingQueue<>(queueMax);
        this.next = feed.state().revision().next();
        this.thread = new Thread(this::run, "store-writer");
        this.thread.setDaemon(true);
        this.thread.setPriority(Thread.MAX_PRIORITY);
    }

    public void start() {
        thread.start();
    }

    /** Empty while it does not lead. */
    public Optional<Long> epoch() {
        return phase == Phase.LEADING || phase == Phase.RECOVERING ? Optional.of(epoch) : Optional.empty();
    }

    /** Empty if it can write. */
    public Optional<String> trouble() {
        return switch (phase) {
            case LEADING -> Optional.empty();
            case RECOVERING ->
                Optional.of("the connection to the database is lost; reconnecting"
                        + lastError.map(error -> ". Last error: " + error).orElse(""));
            case DEPOSED -> Optional.of("another master has been the leader since epoch " + epoch);
            case CLOSED -> Optional.of("the store is closed");
        };
    }

    /** What a master answers that has never led. */
    public static CompletableFuture<WriteOutcome> refusal() {
        return CompletableFuture.failedFuture(
                new StoreException(Reason.NOT_LEADING, "another master is the leader: send the write there", null));
    }

    public CompletableFuture<WriteOutcome> submit(Write write) {
        PendingWrite pending = PendingWrite.of(write);
        if (refused(pending)) {
            return pending.outcome();
        }
        if (!queue.offer(pending)) {
            pending.fail(Reason.OVERLOADED, "too many writes are waiting: try again in a second", null);
        } else if (phase == Phase.CLOSED) {
            // it may have come after the last look at the queue
            refuseWaiting();
        }
        return pending.outcome();
    }

    private boolean refused(PendingWrite pending) {
        if (phase == Phase.DEPOSED) {
            pending.fail(Reason.NOT_LEADING, "another master is the leader: send the write there", null);
        } else if (closing) {
            pending.fail(Reason.UNAVAILABLE, "the store is closing", null);
        } else {
            return false;
        }
        return true;
    }

    private void refuseWaiting() {
        List<PendingWrite> waiting = new ArrayList<>();
        queue.drainTo(waiting);
        waiting.forEach(this::refuse);
    }

    private void refuse(PendingWrite pending) {
        if (!refused(pending)) {
            pending.fail(Reason.UNAVAILABLE, "the database cannot be reached: try again later", null);
        }
    }

    private void run() {
        try {
            capacity.recount(feed.state());
            chores();
            while (!closing) {
                switch (phase) {
                    case LEADING -> lead();
                    case RECOVERING -> recover();
                    default -> awaitClosing();
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("Store writer was interrupted for shutdown");
        } catch (RuntimeException | Error e) {
            LOG.error("Store writer failed; no writes are possible until the store is reopened", e);
            throw e;
        } finally {
            closing = true;
            enter(Phase.CLOSED);
            refuseWaiting();
            journal.close();
        }
    }

    /** Being deposed is final, whoever found it out. */
    private void enter(Phase next) {
        synchronized (phaseLock) {
            deposed = deposed || next == Phase.DEPOSED;
            phase = deposed && next != Phase.CLOSED ? Phase.DEPOSED : next;
        }
    }

    private void awaitClosing() throws InterruptedException {
        refuseWaiting();
        PendingWrite late = queue.poll(1, TimeUnit.SECONDS);
        if (late != null) {
            refused(late);
        }
    }

    private void lead() throws InterruptedException {
        PendingWrite first =
                queue.poll(journal.rewritingPause().orElse(CHORES_INTERVAL).toNanos(), TimeUnit.NANOSECONDS);
        if (first != null) {
            try {
                delay.await(() -> 1 + queue.size());
            } catch (InterruptedException e) {
                refuse(first);
                throw e;
            }
            List<PendingWrite> batch = batchFrom(first);
            if (connected()) {
                commit(capacity.admit(batch, feed.state()), true);
            } else {
                batch.forEach(this::refuse);
            }
        }
        if (phase == Phase.LEADING
                && (journal.compactionDue() || System.nanoTime() - choresAt > CHORES_INTERVAL.toNanos())) {
            chores();
        }
        if (phase == Phase.LEADING
                && journal.rewritingPause().filter(Duration::isZero).isPresent()) {
            rewrite();
        }
    }

    private List<PendingWrite> batchFrom(PendingWrite first) {
        List<PendingWrite> batch = new ArrayList<>();
        long bytes = 0;
        PendingWrite pending = first;
        while (pending != null) {
            batch.add(pending);
            bytes += pending.write().document().json().length;
            pending = batch.size() < batchMax && bytes < BATCH_BYTES ? queue.poll() : null;
        }
        return batch;
    }

    private void rewrite() {
        try {
            journal.rewrite(epoch, feed.state().revision());
        } catch (EncryptionException e) {
            LOG.warn("Postponing re-encryption: {}", e.getMessage());
        } catch (SQLException e) {
            LOG.warn("Failed to re-encrypt documents, retrying later", e);
            if (WriteFailureType.of(e) == WriteFailureType.UNKNOWN) {
                enter(Phase.RECOVERING);
            }
        }
    }

    /** A line that broke while nothing was written is noticed, and mended, before a write's outcome depends on it. */
    private boolean connected() {
        if (skipRequested) {
            reconnect();
        } else if (System.nanoTime() - usedAt > IDLE.toNanos() && !journal.alive()) {
            LOG.warn("Lost the idle connection to the database");
            reconnect();
        }
        usedAt = System.nanoTime();
        return phase == Phase.LEADING;
    }

    private void chores() {
        choresAt = System.nanoTime();
        try {
            if (connected()
                    && journal.external()
                    && !journal.continues(epoch, feed.state().revision())) {
                reconnect();
            }
            if (phase == Phase.LEADING) {
                journal.compact(feed, epoch, capacity.checkDisk());
            }
        } catch (SQLException e) {
            LOG.warn("Failed to compact the history, retrying later", e);
            if (WriteFailureType.of(e) == WriteFailureType.UNKNOWN) {
                enter(Phase.RECOVERING);
            }
        }
    }

    /** @param mayRetry whether the batch is planned again if memory and the database first have to be reconciled */
    private void commit(List<PendingWrite> batch, boolean mayRetry) {
        BatchPlan plan = BatchPlan.of(batch, feed.state(), next);
        try {
            if (!plan.events().isEmpty()) {
                long begun = System.nanoTime();
                if (!journal.commit(epoch, feed.state().revision(), plan.events(), plan.origins())) {
                    rejected(batch, mayRetry);
                    return;
                }
                observer.committed(plan.events().size(), Duration.ofNanos(System.nanoTime() - begun));
            }
        } catch (SQLException e) {
            failed(batch, e);
            return;
        }
        next = next(plan.events());
        feed.publish(plan.events());
        capacity.committed(plan.events());
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).outcome().complete(plan.outcomes().get(i));
        }
    }

    /** Nothing was written, because another master leads or an external database has gone back. */
    private void rejected(List<PendingWrite> batch, boolean mayRetry) {
        if (!journal.external()) {
            depose(batch);
            return;
        }
        reconnect();
        if (phase == Phase.LEADING && mayRetry) {
            commit(batch, false);
        } else {
            batch.forEach(this::refuse);
        }
    }

    /** Before the next write, makes every watcher list again: some have seen changes that this history does not have. */
    public void skipAhead() {
        skipRequested = true;
    }

    public HistoryCompactor.Usage historyUsage() {
        return journal.historyUsage();
    }

    public CapacityGuard.Usage usage() {
        return capacity.usage();
    }

    /** How many writes wait for their transaction. */
    public int waiting() {
        return queue.size();
    }

    private Revision next(List<StoreEvent> events) {
        Revision newest =
                events.isEmpty() ? Revision.NONE : events.get(events.size() - 1).revision();
        return newest.isAfter(next) || newest.equals(next) ? newest.next() : next;
    }

    private void failed(List<PendingWrite> batch, SQLException e) {
        switch (WriteFailureType.of(e)) {
            case BAD_DATA -> {
                if (batch.size() > 1) {
                    batch.forEach(this::commitAlone);
                } else {
                    LOG.warn("Database rejected {}", batch.get(0).write().key(), e);
                    batch.get(0).fail(Reason.UNAVAILABLE, "the database rejected this object: " + e.getMessage(), e);
                }
            }
            case DISK_FULL -> {
                LOG.error("Database disk is full, so {} writes failed: {}", batch.size(), e.getMessage());
                batch.forEach(p -> p.fail(
                        Reason.FULL,
                        "the database's disk is full. Ask the administrator to free space on it; writes are then accepted again",
                        e));
            }
            case REFUSED -> {
                LOG.warn(
                        "Database rejected a batch of {}, reconnecting: {}",
                        batch.size(),
                        DatabaseErrors.describe(e),
                        e);
                batch.forEach(p -> p.fail(Reason.UNAVAILABLE, "the database rejected the write: " + e.getMessage(), e));
                enter(Phase.RECOVERING);
            }
            case UNKNOWN -> {
                LOG.warn("Lost the connection to the database while committing {} writes", batch.size(), e);
                // whatever the database has made of these revisions, they are not given again
                next = new Revision(next.value() + batch.size());
                batch.forEach(p -> p.fail(
                        Reason.UNKNOWN_OUTCOME,
                        "the connection to the database was lost during the commit: read before trying again",
                        e));
                enter(Phase.RECOVERING);
            }
        }
    }

    private void commitAlone(PendingWrite pending) {
        if (phase == Phase.LEADING) {
            commit(List.of(pending), true);
        } else {
            refuse(pending);
        }
    }

    private void depose(List<PendingWrite> batch) {
        LOG.error("Epoch {} has ended: another master is the leader", epoch);
        enter(Phase.DEPOSED);
        batch.forEach(this::refused);
    }

    /**
     * Nothing more is begun, and what waits is refused. A commit under way may still come to its end: if the database
     * confirms it, it counts, for no later epoch can have missed it.
     */
    public void depose() {
        enter(Phase.DEPOSED);
        refuseWaiting();
    }

    private void recover() throws InterruptedException {
        reconnect();
        if (phase == Phase.RECOVERING) {
            refuseWaiting();
            Thread.sleep(reconnects.next().toMillis());
        }
    }

    /** One attempt; the phase says what came of it. */
    private void reconnect() {
        enter(Phase.RECOVERING);
        try {
            journal.reconnect();
            if (!LeadershipRow.resume(journal.session(), epoch, holder, Instant.now())) {
                depose(List.of());
                return;
            }
            journal.beginRewriting(epoch);
            reconciler.afterReconnect();
            if (skipRequested) {
                reconciler.skipAhead();
                skipRequested = false;
            }
            capacity.recount(feed.state());
            if (!next.isAfter(feed.state().revision())) {
                next = feed.state().revision().next();
            }
            enter(Phase.LEADING);
            lastError = Optional.empty();
            reconnects.reset();
            LOG.warn("Reconnected to the database at revision {}", feed.state().revision());
        } catch (SQLException | HibernateException | EncryptionException e) {
            Optional<String> error = Optional.of(DatabaseErrors.describe(e));
            if (!error.equals(lastError)) {
                LOG.warn("Failed to reconnect to the database, retrying: {}", error.get());
            }
            LOG.debug("Database is not reachable yet", e);
            lastError = error;
        }
    }

    /** Finishes the batch under way; writes that wait are refused. */
    @Override
    public void close() {
        closing = true;
        // ends a wait for writes; a commit under way does not notice
        thread.interrupt();
        try {
            thread.join(CLOSE_LIMIT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
