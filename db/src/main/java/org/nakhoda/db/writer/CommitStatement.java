package org.nakhoda.db.writer;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.history.EventKind;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One batch as one statement and therefore one transaction: the epoch's row is held shared, the last state of each key
 * is upserted or deleted, and every event is logged; all parts see the tables as they were before. Documents travel as bytes and are text in the table.
 */
final class CommitStatement implements AutoCloseable {
    private static final String SQL =
            """
            with led as materialized (
                select 1 from SCHEMA.leadership where id = 1 and epoch = ? CONTINUES for share
            ), input as materialized (
                select revision, kind, latest, api_group, resource, namespace, name, uid, previous,
                       user_name, manager, parent, routine, convert_from(document, 'UTF8') as document
                from unnest(?::bigint[], ?::text[], ?::boolean[], ?::text[], ?::text[], ?::text[], ?::text[],
                            ?::text[], ?::bigint[], ?::bytea[], ?::text[], ?::text[], ?::bigint[], ?::boolean[])
                     as t (revision, kind, latest, api_group, resource, namespace, name, uid, previous, document,
                           user_name, manager, parent, routine)
                where exists (select from led)
            ), removed as (
                delete from SCHEMA.current_object c using input i
                where i.latest and i.kind = 'D' and c.api_group = i.api_group and c.resource = i.resource
                  and c.namespace = i.namespace and c.name = i.name
            ), stored as (
                insert into SCHEMA.current_object (api_group, resource, namespace, name, uid, revision, document)
                select api_group, resource, namespace, name, uid, revision, document
                from input where latest and kind <> 'D'
                on conflict (api_group, resource, namespace, name)
                do update set uid = excluded.uid, revision = excluded.revision, document = excluded.document
            ), logged as (
                insert into SCHEMA.event
                    (revision, kind, api_group, resource, namespace, name, uid, previous_revision, document,
                     user_name, manager, parent, routine, previous_document)
                select revision, kind, api_group, resource, namespace, name, uid, previous, document,
                       nullif(user_name, ''), nullif(manager, ''), nullif(parent, 0), routine,
                       (select c.document from SCHEMA.current_object c
                        where i.previous < greatest(i.revision - FAR, ?) and c.api_group = i.api_group
                          and c.resource = i.resource and c.namespace = i.namespace and c.name = i.name
                          and c.revision = i.previous)
                from input i
            )
            select count(*) from led
            """.replace("SCHEMA", SchemaMigration.SCHEMA).replace("FAR", Integer.toString(EventPartitions.FAR));

    private static final Logger LOG = LoggerFactory.getLogger(CommitStatement.class);

    private final Connection connection;
    private final DocumentEncryption encryption;

    /** The partition in which {@link #statement} looks for the preceding event. */
    private Optional<String> precedingTable = Optional.empty();

    private PreparedStatement statement;

    /**
     * The event that a batch has to follow. A connection pooler or proxy can move a connection to another server without
     * breaking it, so every commit checks that nothing is missing.
     *
     * @param table its partition; naming the whole table would make each commit lock and plan for all partitions
     */
    record Preceding(String table, Revision revision) {}

    CommitStatement(Connection connection, DocumentEncryption encryption) throws SQLException {
        this.connection = connection;
        this.encryption = encryption;
        this.statement = prepare(precedingTable);
    }

    private PreparedStatement prepare(Optional<String> table) throws SQLException {
        return connection.prepareStatement(SQL.replace(
                "CONTINUES",
                table.map(name -> "and exists (select from " + name + " where revision = ?)")
                        .orElse("and ?::bigint = 0")));
    }

    /**
     * @param recentFrom a predecessor before this revision is kept beside its event, as one is that lies far back
     * @return false if the database is in another epoch or lacks the preceding event; nothing is written then
     * @throws SQLWarningException if the server had something to say about the commit: it may not be replicated
     */
    boolean execute(
            long epoch,
            Optional<Preceding> preceding,
            long recentFrom,
            List<StoreEvent> events,
            List<WriteOrigin> origins)
            throws SQLException {
        Optional<String> table = preceding.map(Preceding::table);
        if (!table.equals(precedingTable)) {
            statement.close();
            statement = prepare(table);
            precedingTable = table;
        }
        statement.setLong(2, preceding.map(event -> event.revision().value()).orElse(0L));
        bind(epoch, events);
        bind(origins);
        statement.setLong(17, recentFrom);
        statement.clearWarnings();
        boolean led;
        try (ResultSet result = statement.executeQuery()) {
            result.next();
            led = result.getLong(1) == 1;
        }
        SQLWarning warning = statement.getWarnings();
        if (warning != null) {
            throw new SQLWarningException(warning);
        }
        return led;
    }

    /** Over a database that takes no writes, where the server plans it and then refuses; elsewhere it finds no such epoch. */
    void warmUp() {
        try {
            execute(-1, Optional.empty(), 0, List.of(), List.of());
        } catch (SQLException e) {
            LOG.debug("Expected failure: {}", e.getMessage());
        }
    }

    private void bind(long epoch, List<StoreEvent> events) throws SQLException {
        int count = events.size();
        Map<ResourceKey, Integer> latest = new HashMap<>();
        Long[] revisions = new Long[count];
        String[] kinds = new String[count];
        Boolean[] isLatest = new Boolean[count];
        String[] groups = new String[count];
        String[] resources = new String[count];
        String[] namespaces = new String[count];
        String[] names = new String[count];
        String[] uids = new String[count];
        Long[] previous = new Long[count];
        byte[][] documents = new byte[count][];
        for (int i = 0; i < count; i++) {
            StoreEvent event = events.get(i);
            StoredObject object = event.object();
            ResourceKey key = object.key();
            Integer earlier = latest.put(key, i);
            if (earlier != null) {
                isLatest[earlier] = false;
            }
            isLatest[i] = true;
            revisions[i] = object.revision().value();
            kinds[i] = EventKind.letter(event.type());
            groups[i] = key.resource().group();
            resources[i] = key.resource().resource();
            namespaces[i] = key.namespace();
            names[i] = key.name();
            uids[i] = object.uid();
            previous[i] = event.previous() == null
                    ? null
                    : event.previous().revision().value();
            documents[i] = encryption.encrypt(key, object.json());
        }
        statement.setLong(1, epoch);
        setArray(3, "bigint", revisions);
        setArray(4, "text", kinds);
        setArray(5, "boolean", isLatest);
        setArray(6, "text", groups);
        setArray(7, "text", resources);
        setArray(8, "text", namespaces);
        setArray(9, "text", names);
        setArray(10, "text", uids);
        setArray(11, "bigint", previous);
        setArray(12, "bytea", documents);
    }

    private void bind(List<WriteOrigin> origins) throws SQLException {
        int count = origins.size();
        String[] users = new String[count];
        String[] managers = new String[count];
        long[] parents = new long[count];
        boolean[] routine = new boolean[count];
        for (int i = 0; i < count; i++) {
            WriteOrigin origin = origins.get(i);
            users[i] = origin.user();
            managers[i] = origin.manager();
            parents[i] = origin.parent();
            routine[i] = origin.routine();
        }
        setArray(13, "text", users);
        setArray(14, "text", managers);
        statement.setObject(15, parents);
        statement.setObject(16, routine);
    }

    private void setArray(int index, String type, Object[] elements) throws SQLException {
        Array array = connection.createArrayOf(type, elements);
        statement.setArray(index, array);
    }

    @Override
    public void close() throws SQLException {
        statement.close();
    }
}
