package org.nakhoda.db.writer;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.hibernate.StatelessSession;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.encryption.MasterEncryptionKeys;
import org.nakhoda.db.encryption.ReencryptionTask;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.history.EventReader;
import org.nakhoda.db.history.HistoryCompactor;
import org.nakhoda.db.history.HistoryRetention;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.postgres.SessionSettings;
import org.nakhoda.db.schema.HibernateDatabase;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.watch.WatchCache;
import org.nakhoda.db.writer.CommitStatement.Preceding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The writer's connection, and what it does over it. For one thread. */
public final class WriterConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriterConnection.class);

    private static final int ANSWER_SECONDS = 5;

    private final DataSource dataSource;
    private final boolean external;
    private final HibernateDatabase database;
    private final EventReader reader;
    private final EventPartitions partitions;
    private final HistoryCompactor compactor;
    private final DocumentEncryption encryption;
    private final ReencryptionTask rewriting;

    private Connection connection;
    private StatelessSession session;
    private CommitStatement statement;

    public WriterConnection(
            DatabaseServer server,
            HibernateDatabase database,
            EventReader reader,
            EventPartitions partitions,
            HistoryRetention retention,
            DocumentEncryption encryption,
            MasterEncryptionKeys keys) {
        this.dataSource = server.dataSource();
        this.external = server.directory().isEmpty();
        this.database = database;
        this.reader = reader;
        this.partitions = partitions;
        this.compactor = new HistoryCompactor(partitions, retention);
        this.encryption = encryption;
        this.rewriting = new ReencryptionTask(encryption, keys);
    }

    /** Hibernate over the writer's connection; valid until the next {@link #reconnect}. */
    public StatelessSession session() {
        return session;
    }

    /** Begins with a new connection. */
    public void reconnect() throws SQLException {
        close();
        connection = dataSource.getConnection();
        // DDL must not queue behind a long reader and hold up everyone; a row lock is waited for a bounded time
        SessionSettings.limitLockWaits(connection);
        session = database.over(connection);
        partitions.read(connection);
        statement = new CommitStatement(connection, encryption);
    }

    /** Goes on with the connection that there is, if it is one, and knows what has changed over another one since. */
    public void connect() throws SQLException {
        // a connection that has been idle may lead to a server that is gone, and would block a takeover until its
        // socket timeout
        if (connection != null && alive()) {
            try {
                partitions.read(connection);
                return;
            } catch (SQLException e) {
                LOG.debug("Cached database connection is no longer usable", e);
            }
        }
        reconnect();
    }

    boolean alive() {
        try {
            return connection.isValid(ANSWER_SECONDS);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Makes room in the event table for revisions from {@code next} on. */
    public void prepareFor(Revision next) throws SQLException {
        partitions.prepareFor(connection, next);
    }

    /** Passes over revisions that clients may have been told of and that are not here; who watches from before has to list anew. */
    public void leap() throws SQLException {
        Revision newest = newest();
        connection.setAutoCommit(false);
        try {
            Revision first = partitions.leapFrom(connection, newest);
            connection.commit();
            LOG.warn("Local history ends at revision {}; a new one starts at {}", newest, first);
        } finally {
            connection.setAutoCommit(true);
        }
    }

    /**
     * @param after the revision of the change that precedes these events
     * @return false if the database is in another epoch, or is external and lacks that change; nothing is written then
     */
    boolean commit(long epoch, Revision after, List<StoreEvent> events, List<WriteOrigin> origins) throws SQLException {
        for (StoreEvent event : events) {
            partitions.prepareFor(connection, event.revision().next());
        }
        compactor.written(events);
        Optional<Preceding> preceding =
                external ? partitions.tableOf(after).map(table -> new Preceding(table, after)) : Optional.empty();
        Revision first = events.isEmpty() ? after : events.get(0).revision();
        return statement.execute(epoch, preceding, partitions.recentFrom(first), events, origins);
    }

    /** Whether the database is still in this epoch and has the newest change, and the partitions that it had. */
    boolean continues(long epoch, Revision newest) throws SQLException {
        return partitions.unchanged(connection) && commit(epoch, newest, List.of(), List.of());
    }

    /** Whether somebody else runs the database, which may then lose commits in a failover. */
    boolean external() {
        return external;
    }

    Revision compactedTo() {
        return partitions.compactedTo();
    }

    /** The revision at which the database's history ends. */
    Revision newest() {
        return reader.newest(session)
                .filter(event -> event.isAfter(partitions.compactedTo()))
                .orElse(partitions.compactedTo());
    }

    /** See {@link WatchCache#checksumAt}. */
    long checksumAt(Revision revision) {
        return reader.at(session, revision).map(StoreEvent::checksum).orElse(StoreEvent.NO_CHECKSUM);
    }

    /** Lets the revisions continue far beyond this one. The history stays readable, but not for watches. */
    void skipAhead(long epoch, Revision given) throws SQLException {
        partitions.goOnBeyond(connection, epoch, given);
    }

    /** See {@link ReencryptionTask#requireKeys}. */
    public void requireKeys() throws SQLException {
        rewriting.requireKeys(connection);
    }

    /** See {@link ReencryptionTask#begin}. */
    public void beginRewriting(long epoch) throws SQLException {
        rewriting.begin(connection, epoch);
    }

    Optional<Duration> rewritingPause() {
        return rewriting.pause();
    }

    void rewrite(long epoch, Revision newest) throws SQLException {
        rewriting.step(connection, epoch, newest);
    }

    /** See {@link HistoryCompactor#run}. */
    void compact(WatchCache feed, long epoch, boolean diskLow) throws SQLException {
        compactor.run(connection, epoch, feed.state().revision(), diskLow, feed::compactTo);
    }

    boolean compactionDue() {
        return compactor.due();
    }

    HistoryCompactor.Usage historyUsage() {
        return compactor.usage();
    }

    /** Reads what who begins to lead reads, and changes nothing. */
    public void warmUp(ClusterStateSnapshot state) {
        LeadershipRow.read(session);
        eventsAfter(state);
        statement.warmUp();
    }

    /** Publishes what is committed beyond the feed's state, page by page. */
    void publishUnseen(WatchCache feed) {
        for (List<StoreEvent> page = eventsAfter(feed.state()); !page.isEmpty(); page = eventsAfter(feed.state())) {
            feed.publish(page);
        }
    }

    /** The next page of what is committed beyond this state, each event with its predecessor. */
    private List<StoreEvent> eventsAfter(ClusterStateSnapshot state) {
        Map<ResourceKey, StoredObject> latest = new HashMap<>();
        List<StoreEvent> events = new ArrayList<>();
        for (StoreEvent event : reader.after(session, state.revision())) {
            ResourceKey key = event.object().key();
            StoredObject previous = latest.getOrDefault(key, state.get(key));
            boolean added = event.type() == StoreEvent.Type.ADDED;
            events.add(new StoreEvent(event.type(), event.object(), added ? null : previous, true));
            latest.put(key, event.object());
        }
        return events;
    }

    @Override
    public void close() {
        Connection old = connection;
        if (session != null) {
            session.close();
        }
        connection = null;
        session = null;
        statement = null;
        if (old != null) {
            try {
                old.close();
            } catch (SQLException e) {
                LOG.debug("Failed to close a broken connection", e);
            }
        }
    }
}
