package org.nakhoda.db.history;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.history.EventPartitions.Partition;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.StorageChargeAccount;

/**
 * Carries out a {@link FairShareTrimPlan}: replaces partitions by a copy without some accounts' events. Deleting rows would free no disk
 * space. The result says what is missing in two ways, which masters of earlier releases and backups understand as well:
 *
 * <ul>
 *   <li>Of each resource in a namespace, the last of the events that go is kept as a <em>cut</em>: its previous revision becomes 0.
 *       Nobody can undo such an event, so no earlier state of that resource there is ever made.
 *   <li>The copy is two partitions with a gap at the last removed revision. Watches are not replayed across a gap, and followers
 *       do not compare what lies before one.
 * </ul>
 */
final class PartitionTrim {
    private static final String EVENT = SchemaMigration.SCHEMA + ".event";
    private static final String COLUMNS =
            "revision, kind, api_group, resource, namespace, name, uid, at, document, " + EventTable.ORIGIN;

    /** What an event takes beside its documents, in its row and its indexes. */
    private static final int ROW_BYTES = 300;

    private PartitionTrim() {}

    /** Reads the partition's rows, but not their large documents. */
    static FairShareTrimPlan.Contents measure(Connection connection, Partition partition) throws SQLException {
        Map<StorageChargeAccount, Long> bytes = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select api_group, resource, namespace, sum(" + ROW_BYTES
                        + " + pg_column_size(document) + coalesce(pg_column_size(previous_document), 0)) from "
                        + partition.name() + " where previous_revision is distinct from 0 group by 1, 2, 3")) {
            while (rows.next()) {
                bytes.merge(
                        StorageChargeAccount.of(
                                new GroupResource(rows.getString(1), rows.getString(2)), rows.getString(3)),
                        rows.getLong(4),
                        Long::sum);
            }
        }
        return new FairShareTrimPlan.Contents(partition, bytes);
    }

    /** @return false if nothing could be removed, because each of those events is needed as a cut */
    static boolean run(Connection connection, long epoch, EventPartitions partitions, FairShareTrimPlan plan)
            throws SQLException {
        String range = "revision >= " + plan.from() + " and revision < " + plan.to();
        String going = going(plan);
        List<Long> cuts = numbers(
                connection,
                "select max(revision) from " + EVENT + " where " + range + " and " + going
                        + " group by api_group, resource, namespace");
        String isCut = "revision = any ('{"
                + cuts.stream().map(Object::toString).collect(Collectors.joining(",")) + "}'::bigint[])";
        long gap = numbers(
                        connection,
                        "select coalesce(max(revision), 0) from " + EVENT + " where " + range + " and " + going
                                + " and not " + isCut)
                .get(0);
        if (gap == 0) {
            return false;
        }
        long earlierGap = partitions.compactedTo().value();
        if (earlierGap < plan.to()) {
            gap = Math.max(gap, earlierGap);
        }
        List<Partition> copies = Stream.of(Partition.of(plan.from(), gap), Partition.of(gap + 1, plan.to()))
                .filter(copy -> copy.from() < copy.to())
                .toList();
        // Readers are locked out only from the first drop on, when the rows have been copied.
        StringBuilder sql = new StringBuilder();
        for (Partition copy : copies) {
            sql.append("create table %1$s_copy (like %2$s including defaults including constraints);"
                            .formatted(copy.name(), EVENT))
                    .append("insert into %s_copy (%s, previous_revision, previous_document)"
                            .formatted(copy.name(), COLUMNS))
                    .append(
                            " select %1$s, case when %2$s then 0 else previous_revision end, case when not %2$s then previous_document end"
                                    .formatted(COLUMNS, isCut))
                    .append(" from %s where revision >= %d and revision < %d and (%s or not %s) order by revision;"
                            .formatted(EVENT, copy.from(), copy.to(), isCut, going));
        }
        sql.append("lock table only ").append(EVENT).append(';');
        plan.removed().forEach(removal -> sql.append("drop table ")
                .append(removal.partition().name())
                .append(';'));
        for (Partition copy : copies) {
            sql.append("alter table %s_copy rename to %s;".formatted(copy.name(), copy.table()))
                    .append(copy.attach())
                    .append(copy.index());
        }
        partitions.change(connection, epoch, sql.toString());
        return true;
    }

    /** The condition for the events that go, earlier cuts included. It is never null. */
    private static String going(FairShareTrimPlan plan) {
        List<String> conditions = new ArrayList<>(List.of("previous_revision is not distinct from 0"));
        for (FairShareTrimPlan.Removal removal : plan.removed()) {
            List<String> names = new ArrayList<>();
            for (StorageChargeAccount account : removal.accounts()) {
                // As hexadecimal digits, because several statements that are sent together take no parameters.
                names.add("'"
                        + HexFormat.of()
                                .formatHex((account.namespace() + account.resource()).getBytes(StandardCharsets.UTF_8))
                        + "'");
            }
            if (!names.isEmpty()) {
                conditions.add("revision >= " + removal.partition().from() + " and revision < "
                        + removal.partition().to()
                        + " and encode(convert_to(case namespace when '' then api_group || '/' || resource else namespace end, 'UTF8'), 'hex') in ("
                        + String.join(",", names) + ")");
            }
        }
        return "(" + String.join(" or ", conditions) + ")";
    }

    private static List<Long> numbers(Connection connection, String sql) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }
}
