package org.nakhoda.db.writer;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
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
import org.nakhoda.db.encryption.Encryption;
import org.nakhoda.db.encryption.MasterKeys;
import org.nakhoda.db.encryption.Rewriting;
import org.nakhoda.db.history.Compactor;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.history.EventReader;
import org.nakhoda.db.history.Retention;
import org.nakhoda.db.history.StateLoader;
import org.nakhoda.db.memory.ClusterState;
import org.nakhoda.db.schema.Database;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.watch.Feed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The writer's connection, and what it does over it. For one thread. */
public final class Journal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    private static final int ANSWER_SECONDS = 5;

    private final DataSource dataSource;
    private final Database database;
    private final EventReader reader;
    private final EventPartitions partitions;
    private final Compactor compactor;
    private final Encryption encryption;
    private final Rewriting rewriting;

    private Connection connection;
    private StatelessSession session;
    private CommitStatement statement;

    public Journal(
            DataSource dataSource,
            Database database,
            EventReader reader,
            EventPartitions partitions,
            Retention retention,
            Encryption encryption,
            MasterKeys keys) {
        this.dataSource = dataSource;
        this.database = database;
        this.reader = reader;
        this.partitions = partitions;
        this.compactor = new Compactor(partitions, retention);
        this.encryption = encryption;
        this.rewriting = new Rewriting(encryption, keys);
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
        try (Statement set = connection.createStatement()) {
            set.execute("set lock_timeout = '5s'");
        }
        session = database.over(connection);
        partitions.read(connection);
        statement = new CommitStatement(connection, encryption);
    }

    /** Goes on with the connection that there is, if it is one, and knows what has changed over another one since. */
    public void connect() throws SQLException {
        if (connection != null) {
            try {
                partitions.read(connection);
                return;
            } catch (SQLException e) {
                LOG.debug("the connection that was kept is of no use any more", e);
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
        Revision newest = reader.newest(session)
                .filter(event -> event.isAfter(partitions.compactedTo()))
                .orElse(partitions.compactedTo());
        connection.setAutoCommit(false);
        try {
            Revision first = partitions.leapFrom(connection, newest);
            connection.commit();
            LOG.warn("the history here ends at revision {}; another one begins at {}", newest, first);
        } finally {
            connection.setAutoCommit(true);
        }
    }

    /** @return false if another epoch has begun; nothing is written then */
    boolean commit(long epoch, Revision next, BatchPlan plan) throws SQLException {
        partitions.prepareFor(
                connection, new Revision(next.value() + plan.events().size()));
        compactor.written(plan.events());
        return statement.execute(epoch, partitions.recentFrom(next), plan.events(), plan.origins());
    }

    /** See {@link Rewriting#requireKeys}. */
    public void requireKeys() throws SQLException {
        rewriting.requireKeys(connection);
    }

    /** See {@link Rewriting#begin}. */
    public void beginRewriting(long epoch) throws SQLException {
        rewriting.begin(connection, epoch);
    }

    Optional<Duration> rewritingPause() {
        return rewriting.pause();
    }

    void rewrite(long epoch, Revision newest) throws SQLException {
        rewriting.step(connection, epoch, newest);
    }

    /** See {@link Compactor#run}. */
    void compact(Feed feed, long epoch, boolean diskLow) throws SQLException {
        compactor.run(connection, epoch, feed.state().revision(), diskLow, feed::compactTo);
    }

    boolean compactionDue() {
        return compactor.due();
    }

    Compactor.Usage historyUsage() {
        return compactor.usage();
    }

    /** Makes what readers see all that is committed: by the events that they lack, or by the whole state. */
    public void bringUpToDate(Feed feed, StateLoader loader) {
        Revision seen = feed.state().revision();
        Revision kept = reader.newest(session).orElse(partitions.compactedTo());
        if (seen.isAfter(kept) && seen.isAfter(partitions.compactedTo())) {
            // impossible while every commit waits for its confirmations; what is on the disks is the truth all the same
            LOG.error(
                    "the database here ends at revision {}, though {} had been acknowledged: what was written after it is lost",
                    kept,
                    seen);
            feed.reset(loader.load(session).asOf(seen), seen);
        } else if (seen.equals(Revision.NONE) || partitions.compactedTo().isAfter(seen)) {
            feed.reset(loader.load(session), partitions.compactedTo());
        } else {
            publishUnseen(feed);
            feed.compactTo(partitions.compactedTo());
        }
    }

    /** Reads what who begins to lead reads, and changes nothing. */
    public void warmUp(ClusterState state) {
        LeadershipRow.read(session);
        eventsAfter(state);
        statement.warmUp();
    }

    long settledEpoch() {
        return LeadershipRow.settled(session);
    }

    /**
     * Publishes what is committed beyond the feed's state, page by page.
     *
     * @return how many events that were
     */
    int publishUnseen(Feed feed) {
        int count = 0;
        for (List<StoreEvent> page = eventsAfter(feed.state()); !page.isEmpty(); page = eventsAfter(feed.state())) {
            feed.publish(page);
            count += page.size();
        }
        return count;
    }

    /** The next page of what is committed beyond this state, each event with its predecessor. */
    private List<StoreEvent> eventsAfter(ClusterState state) {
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
                LOG.debug("a connection that is broken did not close", e);
            }
        }
    }
}
