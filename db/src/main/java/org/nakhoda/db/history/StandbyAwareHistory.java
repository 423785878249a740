package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.watch.EventHistory;

/**
 * The history of a database that may be a standby's, and then behind what readers see already: it is waited for. It may also
 * be ahead, but nobody asks for more than what is seen.
 */
public final class StandbyAwareHistory implements EventHistory {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final String NEWEST = "select max(revision) from " + SchemaMigration.SCHEMA + ".event";

    private final EventHistory history;
    private final DataSource dataSource;

    public StandbyAwareHistory(EventHistory history, DataSource dataSource) {
        this.history = history;
        this.dataSource = dataSource;
    }

    /**
     * @throws IllegalStateException if the database does not get there in time
     */
    @Override
    public Page read(GroupResource resource, String namespace, Revision after, Revision upTo, int max)
            throws CompactedException {
        awaitReplayed(upTo);
        Page page = history.read(resource, namespace, after, upTo, max);
        // A follower's database can lose events before the leader's feed says so.
        try (Connection connection = dataSource.getConnection()) {
            Revision compactedTo = EventPartitions.compactedTo(connection);
            if (compactedTo.isAfter(after)) {
                throw new CompactedException(after, compactedTo);
            }
            return page;
        } catch (SQLException e) {
            throw new IllegalStateException("failed to read the local database: " + e.getMessage(), e);
        }
    }

    /**
     * @throws IllegalStateException if the database does not get there in time
     */
    public void awaitReplayed(Revision upTo) {
        try (Connection connection = dataSource.getConnection()) {
            awaitReplayed(connection, upTo);
        } catch (SQLException e) {
            throw new IllegalStateException("failed to read the local database: " + e.getMessage(), e);
        }
    }

    /**
     * @throws IllegalStateException if the database does not get there in time
     */
    static void awaitReplayed(Connection connection, Revision upTo) throws SQLException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Statement statement = connection.createStatement()) {
            while (!replayed(statement, upTo) && upTo.isAfter(EventPartitions.compactedTo(connection))) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("the local database has not received revision " + upTo + " yet");
                }
                Thread.sleep(10);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for revision " + upTo, e);
        }
    }

    /** Waits as {@link #read} does. */
    public HistoryRangeHash hash(Revision from, Revision to) throws SQLException {
        awaitReplayed(to);
        try (Connection connection = dataSource.getConnection()) {
            return HistoryRangeHash.of(connection, from, to);
        }
    }

    /** Waits as {@link #read} does. */
    public ObjectRangeDigest objects(ObjectRangeDigest.Bounds bounds, Optional<Revision> since) throws SQLException {
        since.ifPresent(this::awaitReplayed);
        try (Connection connection = dataSource.getConnection()) {
            return ObjectRangeDigest.read(connection, bounds, since);
        }
    }

    private static boolean replayed(Statement statement, Revision upTo) throws SQLException {
        try (ResultSet found = statement.executeQuery(NEWEST)) {
            found.next();
            return found.getLong(1) >= upTo.value();
        }
    }
}
