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
import org.nakhoda.db.encryption.MasterEncryptionKeys;
import org.nakhoda.db.ha.DaemonThreadFactory;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.history.CurrentObjectLoader;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.history.EventReader;
import org.nakhoda.db.history.HistoryCompactor;
import org.nakhoda.db.history.HistoryRangeHash;
import org.nakhoda.db.history.HistoryReaderPool;
import org.nakhoda.db.history.ObjectRangeDigest;
import org.nakhoda.db.history.StandbyAwareHistory;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.postgres.ReplaceableDatabaseServer;
import org.nakhoda.db.schema.HibernateDatabase;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.CommitObserver;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.DatabaseRollback;
import org.nakhoda.db.store.DatabaseStatistics;
import org.nakhoda.db.store.EncryptionKeyStatus;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.StoreStats;
import org.nakhoda.db.store.StoreUsage;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import org.nakhoda.db.watch.WatchCache;
import org.nakhoda.db.writer.CapacityGuard;
import org.nakhoda.db.writer.GroupCommitWriter;
import org.nakhoda.db.writer.LeadershipRow;
import org.nakhoda.db.writer.MemoryDatabaseReconciler;
import org.nakhoda.db.writer.WriterConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts, put together: memory and its watchers stay, a writer comes and goes with leadership. While another master leads,
 * the masters' group writes to memory what has been committed there.
 */
final class PostgresClusterStore implements ClusterStore, RoleSwitchableStore {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresClusterStore.class);
    private static final int HISTORY_THREADS = 2;

    private final ReplaceableDatabaseServer server;
    private final HibernateDatabase database;
    private final ObjectIndexer indexer;
    private final StoreOptions options;
    private final EventReader reader;
    private final StandbyAwareHistory replayed;
    private final WatchCache feed;
    private final List<CommitObserver> observers = new CopyOnWriteArrayList<>();
    private final ExecutorService history =
            Executors.newFixedThreadPool(HISTORY_THREADS, DaemonThreadFactory.named("store-history"));
    private final ExecutorService probes = Executors.newCachedThreadPool(DaemonThreadFactory.named("store-probe"));
    private final DatabaseStatisticsQuery fsyncs;
    private final DatabaseWriteProbe probe;
    private final MasterEncryptionKeys keys;
    private final ListSnapshotCache recentLists;
    private final HistoryReaderPool pastReaders;
    private final RollbackReporter rollbacks = new RollbackReporter();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** With which this store would begin to lead: a session costs more than what it is for. */
    private final AtomicReference<WriterConnection> prepared = new AtomicReference<>();

    /** Set while there may be revisions that are not here; told when they have been passed over. */
    private final AtomicReference<Runnable> leap = new AtomicReference<>();

    /** Whether the schema is known to be the newest. */
    private volatile boolean migrated;

    /** Null before it leads for the first time; a deposed one stays, and refuses. */
    private volatile GroupCommitWriter writer;

    /** Set while there are others, or may be. */
    private volatile Optional<StoreLeadershipAccess> masters = Optional.empty();

    /** Knows nothing yet, and takes no writes: {@link #lead} or the masters' group is to follow. */
    PostgresClusterStore(
            ReplaceableDatabaseServer server, HibernateDatabase database, ObjectIndexer indexer, StoreOptions options) {
        this.server = server;
        this.database = database;
        this.indexer = indexer;
        this.options = options;
        this.reader = new EventReader(database, indexer, options.encryption());
        this.replayed = new StandbyAwareHistory(reader, server.dataSource());
        this.keys = new MasterEncryptionKeys(options.encryption().configuration());
        this.probe = new DatabaseWriteProbe(server, probes, options.probeDeadline(), this::leads);
        this.fsyncs = new DatabaseStatisticsQuery(server.dataSource(), probes);
        this.feed = new WatchCache(
                ClusterStateSnapshot.of(Revision.NONE, List.of()),
                Revision.NONE,
                replayed,
                history,
                options.ringEvents(),
                options.ringBytes(),
                options.watchBuffer());
        this.recentLists = new ListSnapshotCache(feed);
        this.pastReaders = new HistoryReaderPool(server.dataSource(), indexer, options.encryption());
    }

    void with(StoreLeadershipAccess access) {
        masters = Optional.of(access);
    }

    RollbackReporter rollbacks() {
        return rollbacks;
    }

    @Override
    public void followerDiverged(String follower, Revision revision) {
        Optional.ofNullable(writer).ifPresent(GroupCommitWriter::skipAhead);
        rollbacks.report(DatabaseRollback.diverged("master " + follower, revision));
    }

    ReplaceableDatabaseServer server() {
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
        long in(WriterConnection journal) throws SQLException;
    }

    private WriterConnection newJournal() {
        return new WriterConnection(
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
        WriterConnection journal = Optional.ofNullable(prepared.getAndSet(null)).orElseGet(this::newJournal);
        try {
            journal.connect();
            long connected = System.nanoTime();
            long epoch = beginning.in(journal);
            journal.beginRewriting(epoch);
            long begun = System.nanoTime();
            MemoryDatabaseReconciler reconciler = new MemoryDatabaseReconciler(
                    journal,
                    feed,
                    epoch,
                    () -> new CurrentObjectLoader(indexer, options.encryption()),
                    rollbacks::report);
            reconciler.atTakeover();
            journal.prepareFor(feed.state().revision().next());
            GroupCommitWriter next = new GroupCommitWriter(
                    feed,
                    journal,
                    reconciler,
                    epoch,
                    holder,
                    options.batchMax(),
                    options.queueMax(),
                    new CapacityGuard(server::directory, options.objectBytes()),
                    this::committed);
            writer = next;
            next.start();
            LOG.info(
                    "Opened the store as leader in epoch {} at revision {} with {} objects from {}:"
                            + " connect {} ms, epoch {} ms, memory {} ms",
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
        WriterConnection journal = newJournal();
        try {
            journal.reconnect();
            journal.warmUp(feed.state());
            migrated = SchemaMigration.upToDate(server.dataSource());
            WriterConnection old = prepared.getAndSet(journal);
            if (old != null) {
                old.close();
            }
        } catch (SQLException | RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    private void dropPrepared() {
        WriterConnection journal = prepared.getAndSet(null);
        if (journal != null) {
            journal.close();
        }
    }

    @Override
    public HistoryRangeHash hash(Revision from, Revision to) throws SQLException {
        return replayed.hash(from, to);
    }

    @Override
    public ObjectRangeDigest objects(ObjectRangeDigest.Bounds bounds, Optional<Revision> since) throws SQLException {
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
        Optional.ofNullable(writer).ifPresent(GroupCommitWriter::depose);
    }

    @Override
    public void settle() {
        Optional.ofNullable(writer).ifPresent(GroupCommitWriter::close);
    }

    @Override
    public WatchCache feed() {
        return feed;
    }

    @Override
    public MasterEncryptionKeys keys() {
        return keys;
    }

    @Override
    public EncryptionKeyStatus keyStatus() {
        return keys.status();
    }

    @Override
    public ObjectIndexer indexer() {
        return indexer;
    }

    @Override
    public void awaitCurrent() {
        masters.ifPresent(StoreLeadershipAccess::awaitCurrent);
    }

    @Override
    public boolean isCurrent() {
        return masters.map(StoreLeadershipAccess::isCurrent).orElse(true);
    }

    @Override
    public Optional<MasterAdministration> masters() {
        return masters.map(StoreLeadershipAccess::masters);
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
    public ListResult list(GroupResource resource, String namespace) {
        ClusterStateSnapshot state = feed.state();
        return new ListResult(state.revision(), state.list(resource, namespace));
    }

    @Override
    public Optional<ListResult> listAt(GroupResource resource, String namespace, Revision revision) {
        return recentLists
                .at(resource, revision)
                .map(state -> new ListResult(revision, state.list(resource, namespace)));
    }

    @Override
    public CompletableFuture<WriteOutcome> commit(Write write) {
        GroupCommitWriter current = writer;
        return current == null ? GroupCommitWriter.refusal() : current.submit(write);
    }

    @Override
    public WatchStream watch(GroupResource resource, String namespace, Revision after) throws CompactedException {
        return feed.subscribe(resource, namespace, Optional.empty(), after);
    }

    @Override
    public WatchStream watch(GroupResource resource, String namespace, FieldValue wanted, Revision after)
            throws CompactedException {
        return feed.subscribe(resource, namespace, Optional.of(wanted), after);
    }

    @Override
    public boolean isInMemory(Revision after) {
        return feed.isInMemory(after);
    }

    @Override
    public HistoryReader past() {
        return pastReaders.open(feed.state());
    }

    @Override
    public void backup(OutputStream out, String product) throws IOException {
        keys.require();
        BackupSource.write(feed.state(), server.dataSource(), options.encryption(), product, Instant.now(), out);
    }

    @Override
    public Optional<Long> epoch() {
        GroupCommitWriter current = writer;
        return current == null ? Optional.empty() : current.epoch();
    }

    @Override
    public StoreStats figures() {
        GroupCommitWriter current = writer;
        return new StoreStats(
                current == null ? 0 : current.waiting(), feed.state().sizes());
    }

    @Override
    public StoreUsage usage() {
        Optional<GroupCommitWriter> leading =
                Optional.ofNullable(writer).filter(current -> current.epoch().isPresent());
        CapacityGuard.Usage capacity = leading.map(GroupCommitWriter::usage).orElse(CapacityGuard.Usage.NONE);
        HistoryCompactor.Usage kept =
                leading.map(GroupCommitWriter::historyUsage).orElse(HistoryCompactor.Usage.NONE);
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
    public Optional<DatabaseStatistics> databaseStatistics() {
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
        GroupCommitWriter current = writer;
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
                () -> masters.ifPresent(StoreLeadershipAccess::close),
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
                LOG.warn("Failed to close a component of the store", e);
            }
        }
    }
}
