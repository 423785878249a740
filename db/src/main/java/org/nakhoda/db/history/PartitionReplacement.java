package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.db.history.EventPartitions.Partition;
import org.nakhoda.db.schema.SchemaMigration;

/**
 * Replaces consecutive partitions by a copy of some of their events, because deleting rows would free no disk space. The copy is two
 * partitions with a gap at the last removed revision. Watches are not replayed across a gap, and followers do not compare what lies before one.
 */
final class PartitionReplacement {
    static final String EVENT = SchemaMigration.SCHEMA + ".event";
    static final String COLUMNS =
            "revision, kind, api_group, resource, namespace, name, uid, at, document, " + EventTable.ORIGIN;

    /** What an event takes on disk: its documents, and the rest of its row and its indexes. */
    static final String BYTES = "300 + pg_column_size(document) + coalesce(pg_column_size(previous_document), 0)";

    private PartitionReplacement() {}

    /**
     * @param kept a query for the events that stay: {@link #COLUMNS}, previous revision and previous document
     */
    static void run(
            Connection connection,
            long epoch,
            EventPartitions partitions,
            List<Partition> replaced,
            long lastRemoved,
            String kept)
            throws SQLException {
        long from = replaced.get(0).from();
        long to = replaced.get(replaced.size() - 1).to();
        long earlierGap = partitions.compactedTo().value();
        long gap = earlierGap < to ? Math.max(lastRemoved, earlierGap) : lastRemoved;
        List<Partition> copies = Stream.of(Partition.of(from, gap), Partition.of(gap + 1, to))
                .filter(copy -> copy.from() < copy.to())
                .toList();
        // Readers are locked out only from the first drop on, when the rows have been copied.
        StringBuilder sql = new StringBuilder();
        for (Partition copy : copies) {
            sql.append("create table %s_copy (like %s including defaults including constraints);"
                            .formatted(copy.name(), EVENT))
                    .append("insert into %s_copy (%s, previous_revision, previous_document)"
                            .formatted(copy.name(), COLUMNS))
                    .append(" select * from (%s) kept where revision >= %d and revision < %d order by revision;"
                            .formatted(kept, copy.from(), copy.to()));
        }
        sql.append("lock table only ").append(EVENT).append(';');
        replaced.forEach(
                partition -> sql.append("drop table ").append(partition.name()).append(';'));
        for (Partition copy : copies) {
            sql.append("alter table %s_copy rename to %s;".formatted(copy.name(), copy.table()))
                    .append(copy.attach())
                    .append(copy.index());
        }
        partitions.change(connection, epoch, sql.toString());
    }

    /** A literal, because several statements that are sent together take no parameters. */
    static String array(List<Long> revisions) {
        return revisions.stream().map(Object::toString).collect(Collectors.joining(",", "'{", "}'::bigint[]"));
    }
}
