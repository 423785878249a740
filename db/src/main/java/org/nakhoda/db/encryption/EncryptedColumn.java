package org.nakhoda.db.encryption;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.schema.SchemaMigration;

/** Every column that holds documents, in the order in which they are rewritten: commits copy from the first into the last. */
enum EncryptedColumn {
    CURRENT("current_object", "document"),
    EVENT("event", "document"),
    BEFORE_EVENT("event", "previous_document");

    private static final String KEY = "api_group, resource, namespace, name";

    private final String table;
    private final String column;

    EncryptedColumn(String table, String column) {
        this.table = SchemaMigration.SCHEMA + "." + table;
        this.column = column;
    }

    /** Names a row of either table. */
    record Row(ResourceKey key, Revision revision) {
        static final Row BEFORE_ALL = new Row(new ResourceKey(GroupResource.core(""), "", ""), Revision.NONE);
    }

    /** @param text the beginning of the row's document; empty if it has none in this column */
    record Head(Row row, Optional<byte[]> text) {}

    /** The next rows by the table's primary key. */
    List<Head> heads(Connection connection, Row after, int rows, int length) throws SQLException {
        String order = this == CURRENT ? KEY : "revision";
        String sql = "select %s, revision, substr(%s, 1, %s) from %s where (%s) > (%s) order by %s limit %s"
                .formatted(KEY, column, length, table, order, this == CURRENT ? "?, ?, ?, ?" : "?", order, rows);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (this == CURRENT) {
                bind(statement, after.key());
            } else {
                statement.setLong(1, after.revision().value());
            }
            List<Head> heads = new ArrayList<>();
            try (ResultSet found = statement.executeQuery()) {
                while (found.next()) {
                    GroupResource resource = new GroupResource(found.getString(1), found.getString(2));
                    ResourceKey key = new ResourceKey(resource, found.getString(3), found.getString(4));
                    heads.add(new Head(
                            new Row(key, new Revision(found.getLong(5))), Optional.ofNullable(found.getBytes(6))));
                }
            }
            return heads;
        }
    }

    /** Empty if the row is gone. */
    Optional<byte[]> read(Connection connection, Row row) throws SQLException {
        String sql = "select %s from %s where (%s, revision) = (?, ?, ?, ?, ?)".formatted(column, table, KEY);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, row.key());
            statement.setLong(5, row.revision().value());
            try (ResultSet found = statement.executeQuery()) {
                return found.next() ? Optional.of(found.getBytes(1)) : Optional.empty();
            }
        }
    }

    /** In one transaction, which {@link EncryptionStateRow#rewrites} counts. */
    void replace(EpochFencedUpdates fence, Map<Row, byte[]> documents) throws SQLException {
        String sql = """
                replaced as (
                    update %s set %s = convert_from(i.bytes, 'UTF8')
                    from unnest(?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[], ?::bytea[]) as i (g, r, ns, n, rev, bytes)
                    where (%s, revision) = (i.g, i.r, i.ns, i.n, i.rev) and exists (select from led)
                ), counted as (
                    update %s set rewrites = rewrites + 1 where exists (select from led)
                )""".formatted(table, column, KEY, EncryptionStateRow.TABLE);
        List<Row> rows = List.copyOf(documents.keySet());
        fence.commit(
                sql,
                texts(rows, key -> key.resource().group()),
                texts(rows, key -> key.resource().resource()),
                texts(rows, ResourceKey::namespace),
                texts(rows, ResourceKey::name),
                rows.stream().mapToLong(row -> row.revision().value()).toArray(),
                rows.stream().map(documents::get).toArray(byte[][]::new));
    }

    private static String[] texts(List<Row> rows, Function<ResourceKey, String> part) {
        return rows.stream().map(Row::key).map(part).toArray(String[]::new);
    }

    private static void bind(PreparedStatement statement, ResourceKey key) throws SQLException {
        statement.setString(1, key.resource().group());
        statement.setString(2, key.resource().resource());
        statement.setString(3, key.namespace());
        statement.setString(4, key.name());
    }
}
