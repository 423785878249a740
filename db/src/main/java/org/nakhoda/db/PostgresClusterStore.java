package org.nakhoda.db;

import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.backup.BackupSource;
import org.nakhoda.db.encryption.MasterKeys;
import org.nakhoda.db.history.Compactor;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.history.EventReader;
import org.nakhoda.db.history.ObjectRange;
import org.nakhoda.db.history.PastReaders;
import org.nakhoda.db.history.RangeHash;
import org.nakhoda.db.history.ReplayedHistory;
import org.nakhoda.db.history.StateLoader;
import org.nakhoda.db.masters.Daemons;
import org.nakhoda.db.masters.Masters;
import org.nakhoda.db.masters.SwitchedStore;
import org.nakhoda.db.memory.ClusterState;
import org.nakhoda.db.postgres.SwitchedServer;
import org.nakhoda.db.schema.Database;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.CommitObserver;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.KeyStatus;
import org.nakhoda.db.store.Listing;
import org.nakhoda.db.store.LogFsyncs;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.Outcome;
import org.nakhoda.db.store.Past;
import org.nakhoda.db.store.Rollback;
import org.nakhoda.db.store.StoreFigures;
import org.nakhoda.db.store.StoreUsage;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.watch.Feed;
import org.nakhoda.db.writer.Capacity;
import org.nakhoda.db.writer.DatabaseReconciler;
import org.nakhoda.db.writer.Journal;
import org.nakhoda.db.writer.LeadershipRow;
import org.nakhoda.db.writer.Writer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts, put together: memory and its watchers stay, a writer comes and goes with leadership. While another master leads,
 * the masters' group writes to memory what has been committed there.
 */
final class PostgresClusterStore implements ClusterStore, SwitchedStore {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresClusterStore.class);
    private static final int HISTORY_THREADS = 2;

    private final SwitchedServer server;
    private final Database database;
    private final ObjectIndexer indexer;
    private final StoreOptions options;
    private final EventReader reader;
    private final ReplayedHistory replayed;
    private final Feed feed;
    private final List<CommitObserver> observers = new CopyOnWriteArrayList<>();
    private final ExecutorService history =
            Executors.newFixedThreadPool(HISTORY_THREADS, Daemons.named("store-history"));
    private final ExecutorService probes = Executors.newCachedThreadPool(Daemons.named("store-probe"));
    private final FsyncQuestion fsyncs;
    private final DatabaseProbe probe;
    private final MasterKeys keys;
    private final RecentLists recentLists;
    private final PastReaders pastReaders;
    private final RollbackReporter rollbacks = new RollbackReporter();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** With which this store would begin to lead: a session costs more than what it is for. */
    private final AtomicReference<Journal> prepared = new AtomicReference<>();

    /** Set while there may be revisions that are not here; told when they have been passed over. */
    private final AtomicReference<Runnable> leap = new AtomicReference<>();

    /** Whether the schema is known to be the newest. */
    private volatile boolean migrated;

    /** Null before it leads for the first time; a deposed one stays, and refuses. */
    private volatile Writer writer;

    /** Set while there are others, or may be. */
    private volatile Optional<MasterAccess> masters = Optional.empty();

    /** Knows nothing yet, and takes no writes: {@link #lead} or the masters' group is to follow. */
    PostgresClusterStore(SwitchedServer server, Database database, ObjectIndexer indexer, StoreOptions options) {
        this.server = server;
        this.database = database;
        this.indexer = indexer;
        this.options = options;
        this.reader = new EventReader(database, indexer, options.encryption());
        this.replayed = new ReplayedHistory(reader, server.dataSource());
        this.keys = new MasterKeys(options.encryption().configuration());
        this.probe = new DatabaseProbe(server, probes, options.probeDeadline(), this::leads);
        this.fsyncs = new FsyncQuestion(server.dataSource(), probes);
        this.feed = new Feed(
                ClusterState.of(Revision.NONE, List.of()),
                Revision.NONE,
                replayed,
                history,
                options.ringEvents(),
                options.ringBytes(),
                options.watchBuffer());
        this.recentLists = new RecentLists(feed);
        this.pastReaders = new PastReaders(server.dataSource(), indexer, options.encryption());
    }

    void with(MasterAccess access) {
        masters = Optional.of(access);
    }

    RollbackReporter rollbacks() {
        return rollbacks;
    }

    @Override
    public void followerDiverged(String follower, Revision revision) {
        Optional.ofNullable(writer).ifPresent(Writer::skipAhead);
        rollbacks.report(Rollback.diverged("master " + follower, revision));
    }

    SwitchedServer server() {
        return server;
    }

    /** Leads in the epoch after the one that the database knows; whoever led before is fenced, unless a key is missing here. */
    void leadAlone(String holder) throws SQLException {
        lead(holder, journal -> {
            journal.requireKeys();
            return LeadershipRow.begin(journal.session(), holder, Instant.now());
        });
    }

    @Override
    public void lead(long epoch, String holder) throws SQLException {
        if (!migrated) {
            SchemaMigration.run(server.dataSource());
            migrated = true;
        }
        lead(holder, journal -> {
            LeadershipRow.begin(journal.session(), epoch, holder, Instant.now());
            Runnable leapt = leap.get();
            if (leapt != null) {
                journal.leap();
                leapt.run();
                leap.set(null);
            }
            return epoch;
        });
    }

    /**
     * Clients may have been told of revisions that this database does not have: when it next leads it goes on far beyond them.
     *
     * @param leapt called when that is done
     */
    void leapWhenLeading(Runnable leapt) {
        leap.set(leapt);
    }

    /** How an epoch begins; tells which. */
    private interface Beginning {
        long in(Journal journal) throws SQLException;
    }

    private Journal newJournal() {
        return new Journal(
                server,
                database,
                reader,
                new EventPartitions(options.partitionWidth()),
                options.retention(),
                options.encryption(),
                keys);
    }

    private void lead(String holder, Beginning beginning) throws SQLException {
        long begin = System.nanoTime();
        Journal journal = Optional.ofNullable(prepared.getAndSet(null)).orElseGet(this::newJournal);
        try {
            journal.connect();
            long connected = System.nanoTime();
            long epoch = beginning.in(journal);
            journal.beginRewriting(epoch);
            long begun = System.nanoTime();
            DatabaseReconciler reconciler = new DatabaseReconciler(
                    journal, feed, epoch, () -> new StateLoader(indexer, options.encryption()), rollbacks::report);
            reconciler.atTakeover();
            journal.prepareFor(feed.state().revision().next());
            Writer next = new Writer(
                    feed,
                    journal,
                    reconciler,
                    epoch,
                    holder,
                    options.batchMax(),
                    options.queueMax(),
                    new Capacity(server::directory, options.objectBytes()),
                    this::committed);
            writer = next;
            next.start();
            LOG.info(
                    "leading in epoch {} at revision {} with {} objects from {}: connect {} ms, epoch {} ms, memory {} ms",
                    epoch,
                    feed.state().revision(),
                    feed.state().size(),
                    server.description(),
                    (connected - begin) / 1_000_000,
                    (begun - connected) / 1_000_000,
                    (System.nanoTime() - begun) / 1_000_000);
        } catch (SQLException | RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    @Override
    public void warmUp() throws SQLException {
        Journal journal = newJournal();
        try {
            journal.reconnect();
            journal.warmUp(feed.state());
            migrated = SchemaMigration.upToDate(server.dataSource());
            Journal old = prepared.getAndSet(journal);
            if (old != null) {
                old.close();
            }
        } catch (SQLException | RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    private void dropPrepared() {
        Journal journal = prepared.getAndSet(null);
        if (journal != null) {
            journal.close();
        }
    }

    @Override
    public RangeHash hash(Revision from, Revision to) throws SQLException {
        return replayed.hash(from, to);
    }

    @Override
    public ObjectRange objects(ObjectRange.Bounds bounds, Optional<Revision> since) throws SQLException {
        return replayed.objects(bounds, since);
    }

    @Override
    public Duration comparing() {
        return options.comparing();
    }

    @Override
    public boolean leads() {
        return epoch().isPresent();
    }

    @Override
    public void depose() {
        Optional.ofNullable(writer).ifPresent(Writer::depose);
    }

    @Override
    public void settle() {
        Optional.ofNullable(writer).ifPresent(Writer::close);
    }

    @Override
    public Feed feed() {
        return feed;
    }

    @Override
    public MasterKeys keys() {
        return keys;
    }

    @Override
    public KeyStatus keyStatus() {
        return keys.status();
    }

    @Override
    public ObjectIndexer indexer() {
        return indexer;
    }

    @Override
    public void awaitCurrent() {
        masters.ifPresent(MasterAccess::awaitCurrent);
    }

    @Override
    public boolean isCurrent() {
        return masters.map(MasterAccess::isCurrent).orElse(true);
    }

    @Override
    public Optional<Masters> masters() {
        return masters.map(MasterAccess::masters);
    }

    @Override
    public Revision revision() {
        return feed.state().revision();
    }

    @Override
    public Optional<StoredObject> get(ResourceKey key) {
        return Optional.ofNullable(feed.state().get(key));
    }

    @Override
    public Listing list(GroupResource resource, String namespace) {
        ClusterState state = feed.state();
        return new Listing(state.revision(), state.list(resource, namespace));
    }

    @Override
    public Optional<Listing> listAt(GroupResource resource, String namespace, Revision revision) {
        return recentLists.at(resource, revision).map(state -> new Listing(revision, state.list(resource, namespace)));
    }

    @Override
    public CompletableFuture<Outcome> commit(Write write) {
        Writer current = writer;
        return current == null ? Writer.refusal() : current.submit(write);
    }

    @Override
    public WatchStream watch(GroupResource resource, String namespace, Revision after) throws CompactedException {
        return feed.subscribe(resource, namespace, after);
    }

    @Override
    public Past past() {
        return pastReaders.open(feed.state());
    }

    @Override
    public void backup(OutputStream out, String product) throws IOException {
        keys.require();
        BackupSource.write(feed.state(), server.dataSource(), options.encryption(), product, Instant.now(), out);
    }

    @Override
    public Optional<Long> epoch() {
        Writer current = writer;
        return current == null ? Optional.empty() : current.epoch();
    }

    @Override
    public StoreFigures figures() {
        Writer current = writer;
        return new StoreFigures(
                current == null ? 0 : current.waiting(), feed.state().sizes());
    }

    @Override
    public StoreUsage usage() {
        Optional<Writer> leading =
                Optional.ofNullable(writer).filter(current -> current.epoch().isPresent());
        Capacity.Usage capacity = leading.map(Writer::usage).orElse(Capacity.Usage.NONE);
        Compactor.Usage kept = leading.map(Writer::historyUsage).orElse(Compactor.Usage.NONE);
        return new StoreUsage(
                capacity.objectBytes(),
                options.objectBytes(),
                capacity.diskLow(),
                capacity.rejected(),
                kept.bytes(),
                kept.trims(),
                feed.bufferedBytes(),
                feed.evictions(),
                rollbacks.replayed(),
                rollbacks.losses());
    }

    @Override
    public Optional<LogFsyncs> logFsyncs() {
        return fsyncs.ask();
    }

    @Override
    public void observe(CommitObserver observer) {
        observers.add(observer);
    }

    private void committed(int changes, Duration took) {
        observers.forEach(observer -> observer.committed(changes, took));
    }

    @Override
    public Optional<String> probe() {
        Writer current = writer;
        if (current == null || masters.isPresent() && current.epoch().isEmpty()) {
            probe.release();
            // what a follower's readers see does not depend on its database
            return Optional.empty();
        }
        return current.trouble().or(probe::trouble);
    }

    @Override
    public Optional<String> probeExternalDatabase() {
        return server.directory().isEmpty() ? probe.trouble() : Optional.empty();
    }

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        // who writes first, who is written to last
        for (Runnable step : List.<Runnable>of(
                () -> masters.ifPresent(MasterAccess::close),
                this::settle,
                feed::close,
                this::dropPrepared,
                history::shutdownNow,
                probes::shutdownNow,
                probe::release,
                database::close,
                server::close)) {
            try {
                step.run();
            } catch (RuntimeException e) {
                LOG.warn("a part of the store did not close", e);
            }
        }
    }
}
