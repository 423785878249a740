package org.nakhoda.db.writer;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.history.CurrentObjectLoader;
import org.nakhoda.db.store.DatabaseRollback;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.watch.WatchCache;

/**
 * Makes memory and the database agree, when an epoch begins and after every reconnect. An external database can lack acknowledged
 * changes after a failover to an asynchronous standby.
 *
 * <pre>
 *   the database has all that memory has                 ──> publish what memory lacks
 *   it ends earlier, and memory has the events since     ──> write them again, with the same revisions
 *   it ends earlier than that, or holds another history  ──> skip ahead in the revisions, and reload
 * </pre>
 *
 * <p>Skipping ahead makes every watcher list again, and keeps a revision that a client has seen from standing for two states.
 * The caller holds the epoch, and nothing else writes to the feed meanwhile.
 */
public final class MemoryDatabaseReconciler {
    private static final int REPLAY_EVENTS = 256;

    private final WriterConnection journal;
    private final WatchCache feed;
    private final long epoch;
    private final Supplier<CurrentObjectLoader> loaders;
    private final Consumer<DatabaseRollback> reporter;

    public MemoryDatabaseReconciler(
            WriterConnection journal,
            WatchCache feed,
            long epoch,
            Supplier<CurrentObjectLoader> loaders,
            Consumer<DatabaseRollback> reporter) {
        this.journal = journal;
        this.feed = feed;
        this.epoch = epoch;
        this.loaders = loaders;
        this.reporter = reporter;
    }

    /** For a master that begins to lead. */
    public void atTakeover() throws SQLException {
        if (feed.state().revision().equals(Revision.NONE)) {
            reload();
        } else {
            reconcile(true);
        }
    }

    void afterReconnect() throws SQLException {
        reconcile(false);
    }

    private void reconcile(boolean takeover) throws SQLException {
        Revision seen = feed.state().revision();
        if (journal.compactedTo().isAfter(seen)) {
            reload();
            return;
        }
        Revision stored = journal.newest();
        if (diverged(seen.isAfter(stored) ? stored : seen)) {
            // Reported first: once the revisions have skipped ahead, another attempt cannot tell that anything is lost.
            reporter.accept(DatabaseRollback.diverged("the leader", seen));
            skipAhead();
        } else if (!seen.isAfter(stored)) {
            journal.publishUnseen(feed);
            feed.compactTo(journal.compactedTo());
        } else if (!journal.external() || feed.recentAfter(stored, 1).isEmpty()) {
            // An embedded database confirms a commit only when it is on the disks, which therefore decide.
            reporter.accept(DatabaseRollback.beyondMemory(stored, seen));
            skipAhead();
        } else if (takeover) {
            reporter.accept(DatabaseRollback.repairedBySuccessor(stored, seen, replayAfter(stored)));
            skipAhead();
        } else {
            reporter.accept(DatabaseRollback.repaired(stored, seen, replayAfter(stored)));
        }
    }

    /** Whether memory and an external database are known to have different events at a revision. */
    private boolean diverged(Revision revision) {
        if (!journal.external() || !revision.isAfter(journal.compactedTo())) {
            return false;
        }
        OptionalLong remembered = feed.checksumAt(revision);
        return remembered.isPresent() && remembered.getAsLong() != journal.checksumAt(revision);
    }

    /** Memory does not know who made a change, so the history has no author for these. */
    private int replayAfter(Revision stored) throws SQLException {
        int count = 0;
        Revision last = stored;
        for (List<StoreEvent> batch = batchAfter(last); !batch.isEmpty(); batch = batchAfter(last)) {
            if (!journal.commit(epoch, last, batch, Collections.nCopies(batch.size(), WriteOrigin.UNKNOWN))) {
                throw new SQLException("the database changed again while missing changes were being written to it");
            }
            last = batch.get(batch.size() - 1).revision();
            count += batch.size();
        }
        return count;
    }

    private List<StoreEvent> batchAfter(Revision revision) {
        List<StoreEvent> batch = new ArrayList<>();
        long bytes = 0;
        for (StoreEvent event : feed.recentAfter(revision, REPLAY_EVENTS)) {
            if (bytes >= GroupCommitWriter.BATCH_BYTES) {
                break;
            }
            batch.add(event);
            bytes += event.object().json().length;
        }
        return batch;
    }

    /** Continues with the database's state, at a revision far beyond any that was given. */
    void skipAhead() throws SQLException {
        journal.skipAhead(epoch, feed.state().revision());
        reload();
    }

    private void reload() {
        feed.reset(loaders.get().load(journal.session()), journal.compactedTo());
    }
}
