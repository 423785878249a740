package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryFilter;

/**
 * Questions to the event table, each about one partition: the writer waits for whoever reads the table when it makes or drops a
 * partition, so that no statement may last. Revisions stand in a statement's text, by which it is planned for that partition alone.
 */
final class EventQueries {
    private static final String KEY = "api_group, resource, namespace, name";
    private static final String WRITE = "revision, at, kind, " + KEY + ", uid, previous_revision, " + EventTable.ORIGIN;

    private final Connection connection;
    private final String table;

    EventQueries(Connection connection) throws SQLException {
        this.connection = connection;
        this.table = EventTable.in(connection) + " e";
    }

    /** Revisions from and to, both inclusive. */
    record Span(long from, long to) {
        String sql() {
            return "revision between " + from + " and " + to;
        }
    }

    private interface Reading<T> {
        T of(ResultSet row) throws SQLException;
    }

    /** The first write within a span, or the last. */
    Optional<HistoryEntry> end(Span span, boolean last) throws SQLException {
        return select(span.sql() + " order by revision " + (last ? "desc" : "") + " limit 1").stream()
                .findFirst();
    }

    /** The last write within a span of which the state before is gone. */
    Optional<HistoryEntry> lastIrreversible(Span span) throws SQLException {
        return select(span.sql() + " and previous_revision > 0 and previous_revision < " + span.from()
                        + " and previous_document is null order by revision desc limit 1")
                .stream()
                .findFirst();
    }

    /**
     * The writes that ended the state which objects had at a revision: one for each object that has changed since.
     *
     * @param after only those of later keys; in key order
     */
    List<HistoryEntry> ending(
            Span span,
            GroupResource resource,
            String namespace,
            String name,
            Revision state,
            Optional<ResourceKey> after,
            int max)
            throws SQLException {
        List<Object> values = new ArrayList<>(List.of(resource.group(), resource.resource()));
        String where = span.sql() + " and previous_revision <= " + state + " and api_group = ? and resource = ?";
        if (!namespace.isEmpty() || !name.isEmpty()) {
            where += " and namespace = ?";
            values.add(namespace);
        }
        if (!name.isEmpty()) {
            where += " and name = ?";
            values.add(name);
        }
        if (after.isPresent()) {
            where += " and (namespace, name) > (?, ?)";
            values.add(after.get().namespace());
            values.add(after.get().name());
        }
        return select(where + " order by namespace, name limit " + max, values.toArray());
    }

    /**
     * The last write within a span before which events were removed: see {@link PartitionTrim}.
     *
     * @param resource empty for all
     * @param namespace empty for all
     */
    Optional<HistoryEntry> lastCut(Span span, Optional<GroupResource> resource, String namespace) throws SQLException {
        List<Object> values = new ArrayList<>();
        String where = span.sql() + " and previous_revision = 0";
        if (resource.isPresent()) {
            where += " and api_group = ? and resource = ?";
            values.add(resource.get().group());
            values.add(resource.get().resource());
        }
        if (!namespace.isEmpty()) {
            where += " and namespace = ?";
            values.add(namespace);
        }
        return select(where + " order by revision desc limit 1", values.toArray()).stream()
                .findFirst();
    }

    /** The bytes of each event's documents, which PostgreSQL knows without reading them. */
    Map<Revision, Long> sizes(Collection<Revision> revisions) throws SQLException {
        Map<Revision, Long> sizes = new HashMap<>();
        String listed = revisions.stream().map(Revision::toString).collect(Collectors.joining(",", "(", ")"));
        rows(
                        "select revision, octet_length(document) + coalesce(octet_length(previous_document), 0) from "
                                + table + " where revision in " + listed,
                        row -> Map.entry(new Revision(row.getLong(1)), row.getLong(2)))
                .forEach(found -> sizes.put(found.getKey(), found.getValue()));
        return sizes;
    }

    /** Newest first. */
    List<HistoryEntry> writes(Span span, HistoryFilter filter, int max) throws SQLException {
        String newest = " and " + span.sql() + " order by revision desc limit " + max;
        if (filter instanceof HistoryFilter.Of of) {
            return ofObject(of.key(), newest);
        }
        if (filter instanceof HistoryFilter.Deletions deletions) {
            return ofObject(deletions.key(), " and kind = 'D'" + newest);
        }
        if (filter instanceof HistoryFilter.Family family) {
            return ofFamily(span, family, max);
        }
        HistoryFilter.Within within = (HistoryFilter.Within) filter;
        List<Object> values = new ArrayList<>();
        String where = "not routine";
        if (!within.namespace().isEmpty()) {
            where += " and namespace = ?";
            values.add(within.namespace());
        }
        if (!within.resources().isEmpty()) {
            where += " and resource = any (?) and (api_group || '/' || resource) = any (?)";
            values.add(texts(within.resources(), GroupResource::resource));
            values.add(texts(within.resources(), resource -> resource.group() + "/" + resource.resource()));
        }
        return select(where + newest, values.toArray());
    }

    private List<HistoryEntry> ofObject(ResourceKey key, String rest) throws SQLException {
        return select(
                "api_group = ? and resource = ? and namespace = ? and name = ?" + rest,
                key.resource().group(),
                key.resource().resource(),
                key.namespace(),
                key.name());
    }

    private List<HistoryEntry> ofFamily(Span span, HistoryFilter.Family family, int max) throws SQLException {
        String revisions =
                """
                select revision from TABLE where SPAN and parent = any (?)
                union
                select revision from TABLE join unnest(?::text[], ?::text[], ?::text[], ?::text[]) as k (g, r, ns, n)
                    on (api_group, resource, namespace, name) = (g, r, ns, n)
                where SPAN and not routine
                order by revision desc limit MAX""".replace("TABLE", table).replace("SPAN", span.sql()).replace("MAX", Integer.toString(max));
        return select(
                span.sql() + " and revision = any (array(" + revisions + ")) order by revision desc",
                numbers(family.parents()),
                texts(family.keys(), key -> key.resource().group()),
                texts(family.keys(), key -> key.resource().resource()),
                texts(family.keys(), ResourceKey::namespace),
                texts(family.keys(), ResourceKey::name));
    }

    List<ResourceKey> children(Span span, Set<Long> parents, int max) throws SQLException {
        return rows(
                "select distinct " + KEY + " from " + table + " where " + span.sql() + " and parent = any (?) limit "
                        + max,
                row -> key(row, 1),
                (Object) numbers(parents));
    }

    /**
     * As they are stored.
     *
     * @param column {@code document} or {@code previous_document}
     */
    Map<Revision, byte[]> documents(String column, Collection<Revision> revisions) throws SQLException {
        Map<Revision, byte[]> documents = new HashMap<>();
        if (!revisions.isEmpty()) {
            String listed = revisions.stream().map(Revision::toString).collect(Collectors.joining(",", "(", ")"));
            rows(
                            "select revision, " + column + " from " + table + " where revision in " + listed + " and "
                                    + column + " is not null",
                            row -> Map.entry(new Revision(row.getLong(1)), row.getBytes(2)))
                    .forEach(found -> documents.put(found.getKey(), found.getValue()));
        }
        return documents;
    }

    private List<HistoryEntry> select(String where, Object... values) throws SQLException {
        return rows("select " + WRITE + " from " + table + " where " + where, EventQueries::write, values);
    }

    private <T> List<T> rows(String sql, Reading<T> reading, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<T> read = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    read.add(reading.of(rows));
                }
            }
            return read;
        }
    }

    private static HistoryEntry write(ResultSet row) throws SQLException {
        return new HistoryEntry(
                new Revision(row.getLong(1)),
                row.getObject(2, OffsetDateTime.class).toInstant(),
                EventKind.type(row.getString(3).charAt(0)),
                key(row, 4),
                row.getString(8),
                new Revision(row.getLong(9)),
                EventTable.origin(row, 10));
    }

    private static ResourceKey key(ResultSet row, int first) throws SQLException {
        return new ResourceKey(
                new GroupResource(row.getString(first), row.getString(first + 1)),
                row.getString(first + 2),
                row.getString(first + 3));
    }

    private static <T> String[] texts(Collection<T> all, Function<T, String> part) {
        return all.stream().map(part).toArray(String[]::new);
    }

    private static long[] numbers(Set<Long> all) {
        return all.stream().mapToLong(Long::longValue).toArray();
    }
}
