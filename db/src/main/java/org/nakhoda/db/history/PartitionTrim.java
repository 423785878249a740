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
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.history.EventPartitions.Partition;
import org.nakhoda.db.store.StorageChargeAccount;

/**
 * Carries out a {@link FairShareTrimPlan}: removes some accounts' events by a {@link PartitionReplacement}. Of each resource in a namespace,
 * the last of the events that go is kept as a <em>cut</em>: its previous revision becomes 0. Nobody can undo such an event, so no earlier state
 * of that resource there is ever made. Masters of earlier releases and backups understand this as well.
 */
final class PartitionTrim {
    private static final String EVENT = PartitionReplacement.EVENT;

    private PartitionTrim() {}

    /** Reads the partition's rows, but not their large documents. */
    static FairShareTrimPlan.Contents measure(Connection connection, Partition partition) throws SQLException {
        Map<StorageChargeAccount, Long> bytes = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select api_group, resource, namespace, sum(" + PartitionReplacement.BYTES + ") from "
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
        String isCut = "revision = any (" + PartitionReplacement.array(cuts) + ")";
        long gap = numbers(
                        connection,
                        "select coalesce(max(revision), 0) from " + EVENT + " where " + range + " and " + going
                                + " and not " + isCut)
                .get(0);
        if (gap == 0) {
            return false;
        }
        String kept = """
                select %1$s, case when %2$s then 0 else previous_revision end, case when not %2$s then previous_document end
                from %3$s where %2$s or not %4$s""".formatted(PartitionReplacement.COLUMNS, isCut, EVENT, going);
        List<Partition> replaced = plan.removed().stream()
                .map(FairShareTrimPlan.Removal::partition)
                .toList();
        PartitionReplacement.run(connection, epoch, partitions, replaced, gap, kept);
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
