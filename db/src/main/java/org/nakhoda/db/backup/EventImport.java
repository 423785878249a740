package org.nakhoda.db.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupRecord;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.history.EventKind;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.StoreEvent;

/** Puts a backup's history into the event table, many events in one statement, and makes the partitions for it. */
final class EventImport implements AutoCloseable {
    private static final int ROWS = 2000;
    private static final long BYTES = 8L << 20;

    private static final String SQL = """
            insert into SCHEMA.event (revision, kind, api_group, resource, namespace, name, uid, previous_revision, at,
                                      document, previous_document, user_name, manager, parent, routine)
            select revision, kind, api_group, resource, namespace, name, uid, nullif(previous, -1), at::timestamptz,
                   convert_from(document, 'UTF8'), nullif(convert_from(before, 'UTF8'), ''),
                   nullif(user_name, ''), nullif(manager, ''), nullif(parent, 0), routine
            from unnest(?::bigint[], ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[],
                        ?::text[], ?::bytea[], ?::bytea[], ?::text[], ?::text[], ?::bigint[], ?::boolean[])
                 as t (revision, kind, api_group, resource, namespace, name, uid, previous, at, document, before,
                       user_name, manager, parent, routine)
            order by revision
            """.replace("SCHEMA", SchemaMigration.SCHEMA);

    private final Connection connection;
    private final PreparedStatement statement;
    private final EventPartitions partitions;
    private final DocumentEncryption encryption;

    private final List<BackupRecord.Event> events = new ArrayList<>();

    /** For each event; empty where none stands beside it. */
    private final List<byte[]> statesBefore = new ArrayList<>();

    private long bytes;

    EventImport(Connection connection, EventPartitions partitions, DocumentEncryption encryption) throws SQLException {
        this.connection = connection;
        this.statement = connection.prepareStatement(SQL);
        this.partitions = partitions;
        this.encryption = encryption;
    }

    void add(BackupRecord.Event event) throws SQLException {
        if (events.size() == ROWS || bytes >= BYTES) {
            flush();
        }
        partitions.prepareForEarlier(connection, event.revision());
        events.add(event);
        statesBefore.add(new byte[0]);
        bytes += event.document().length;
    }

    /** Of the event that was added last. */
    void add(BackupRecord.Before before) {
        statesBefore.set(events.size() - 1, encryption.rewrite(before.key(), before.document()));
        bytes += before.document().length;
    }

    void flush() throws SQLException {
        if (events.isEmpty()) {
            return;
        }
        Object[] columns = {
            numbers(event -> event.revision().value()),
            texts(event -> EventKind.letter(StoreEvent.Type.valueOf(event.type()))),
            texts(event -> event.key().resource().group()),
            texts(event -> event.key().resource().resource()),
            texts(event -> event.key().namespace()),
            texts(event -> event.key().name()),
            texts(BackupRecord.Event::uid),
            numbers(event -> event.previous().map(Revision::value).orElse(-1L)),
            texts(event -> event.at().toString()),
            events.stream()
                    .map(event -> encryption.rewrite(event.key(), event.document()))
                    .toArray(byte[][]::new),
            statesBefore.toArray(byte[][]::new),
            texts(event -> event.origin().user()),
            texts(event -> event.origin().manager()),
            numbers(event -> event.origin().parent()),
            texts(event -> Boolean.toString(event.origin().routine()))
        };
        for (int i = 0; i < columns.length; i++) {
            statement.setObject(i + 1, columns[i]);
        }
        statement.executeUpdate();
        events.clear();
        statesBefore.clear();
        bytes = 0;
    }

    private String[] texts(Function<BackupRecord.Event, String> part) {
        return events.stream().map(part).toArray(String[]::new);
    }

    private long[] numbers(ToLongFunction<BackupRecord.Event> part) {
        return events.stream().mapToLong(part).toArray();
    }

    /** What is not flushed is forgotten. */
    @Override
    public void close() throws SQLException {
        statement.close();
    }
}
