package org.nakhoda.db.backup;

import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupRecord;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.history.EventKind;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.history.EventTable;
import org.nakhoda.db.schema.SchemaMigration;

/**
 * The events up to a revision, with the newest first, page by page. Each page is a transaction of its own: a long one would
 * keep the writer from making partitions, which waits for whoever reads the table. What is compacted meanwhile is missed at
 * the old end alone, so what is read is history without a hole. If the partition that is being read is replaced by a
 * trimmed copy, the history ends there: the event that marks the removal may have been read already, without its mark.
 */
final class BackupEventReader implements AutoCloseable {

    private static final int PAGE = 64;

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(20);

    /** A page ends with the event that reaches this size. */
    private static final int PAGE_BYTES = 2 << 20;

    private static final String SQL = "select revision, kind, api_group, resource, namespace, name, uid,"
            + " previous_revision, at, document, previous_document, " + EventTable.ORIGIN
            + ", partition from (select *, sum(octet_length(document) + coalesce(octet_length(previous_document), 0))"
            + " over (order by revision desc rows between unbounded preceding and 1 preceding) as bytes_before"
            + " from (select e.*, e.tableoid::bigint as partition from TABLE e where revision <= ? order by revision desc limit "
            + PAGE
            + ") newest) sized"
            + " where coalesce(bytes_before, 0) < " + PAGE_BYTES + " order by revision desc";

    private final Connection connection;
    private final Revision newest;
    private final DocumentEncryption encryption;
    private Revision cursor;

    /** The OID of the table that held the last event read; 0 at first. */
    private long partition;

    /** Known after {@link #awaitNewest}. */
    private String sql;

    /** @param connection closed with this */
    BackupEventReader(Connection connection, Revision newest, DocumentEncryption encryption) {
        this.connection = connection;
        this.newest = newest;
        this.encryption = encryption;
        this.cursor = newest;
    }

    /** Waits until the database shows the newest event: a standby may be a moment behind what its master has in memory. */
    void awaitNewest() throws SQLException, InterruptedIOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!shown()) {
            if (System.nanoTime() > deadline) {
                throw new SQLException(
                        "the database did not reach revision " + newest + " within " + PATIENCE.toSeconds() + " s");
            }
            try {
                Thread.sleep(POLL.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for the database");
            }
        }
        sql = SQL.replace("TABLE", EventTable.in(connection));
    }

    private boolean shown() throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
                "select 1 from " + SchemaMigration.SCHEMA + ".event where revision >= ? limit 1")) {
            statement.setLong(1, newest.value());
            try (ResultSet found = statement.executeQuery()) {
                return found.next() || !newest.isAfter(EventPartitions.compactedTo(connection));
            }
        }
    }

    /** @return empty at the end */
    List<BackupRecord> next() throws SQLException {
        List<BackupRecord> page = new ArrayList<>();
        if (cursor.equals(Revision.NONE)) {
            return page;
        }
        long before = partition;
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setLong(1, cursor.value());
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    add(page, rows);
                    partition = rows.getLong("partition");
                }
            }
        }
        return before == 0 || exists(before) ? page : List.of();
    }

    private boolean exists(long table) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("select 1 from pg_class where oid = ?::oid")) {
            statement.setLong(1, table);
            try (ResultSet found = statement.executeQuery()) {
                return found.next();
            }
        }
    }

    private void add(List<BackupRecord> page, ResultSet rows) throws SQLException {
        Revision revision = new Revision(rows.getLong(1));
        long previous = rows.getLong(8);
        Optional<Revision> predecessor = rows.wasNull() ? Optional.empty() : Optional.of(new Revision(previous));
        Instant at = rows.getObject(9, OffsetDateTime.class).toInstant();
        ResourceKey key = new ResourceKey(
                new GroupResource(rows.getString(3), rows.getString(4)), rows.getString(5), rows.getString(6));
        page.add(new BackupRecord.Event(
                revision,
                EventKind.type(rows.getString(2).charAt(0)).name(),
                key,
                rows.getString(7),
                predecessor,
                at,
                EventTable.origin(rows, 12),
                encryption.rewrite(key, rows.getBytes(10))));
        byte[] before = rows.getBytes(11);
        if (before != null) {
            page.add(new BackupRecord.Before(revision, key, encryption.rewrite(key, before)));
        }
        cursor = new Revision(revision.value() - 1);
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
