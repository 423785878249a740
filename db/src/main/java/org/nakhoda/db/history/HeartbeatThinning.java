package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.history.EventPartitions.Partition;
import org.nakhoda.db.schema.SchemaMigration;

/**
 * Removes heartbeats from the older history, so that they take no room from changes. Of each object's consecutive heartbeats the last one
 * stays, and is linked to the state before the first. Every earlier state can therefore still be made, though with an older heartbeat.
 */
final class HeartbeatThinning {
    private static final String EVENT = PartitionReplacement.EVENT;
    private static final String KEY = "api_group, resource, namespace, name";
    private static final String IS_HEARTBEAT = "(routine and kind = 'M' and coalesce(previous_revision, 0) > 0)";

    /** Two events that are a {@link EventPartitions#LEAP} apart would look like the two sides of a restore. */
    private static final long WIDEST = EventPartitions.LEAP * 9 / 10;

    private final long partitionBytes;
    private final Map<Partition, Contents> measured = new HashMap<>();

    /** In bytes. */
    private record Contents(long kept, long removable) {}

    /** @param partitionBytes the usual size of a full partition, which bounds the work of one step */
    HeartbeatThinning(long partitionBytes) {
        this.partitionBytes = partitionBytes;
    }

    /**
     * Measures one partition, or thins one and merges it with those that were thinned before it.
     *
     * @param older the partitions that may be changed, oldest first
     * @param compactTo is told a revision before any event up to it is removed
     * @return false if there is nothing to do
     */
    boolean step(
            Connection connection,
            long epoch,
            EventPartitions partitions,
            List<Partition> older,
            Consumer<Revision> compactTo)
            throws SQLException {
        measured.keySet().retainAll(Set.copyOf(older));
        for (int i = 0; i < older.size(); i++) {
            Contents contents = measured.get(older.get(i));
            if (contents == null) {
                measured.put(older.get(i), measure(connection, older.get(i)));
                return true;
            }
            if (contents.removable() >= Math.max(partitionBytes / 64, contents.kept() / 3)
                    && !isBeingReencrypted(connection)) {
                List<Partition> run = runEndingAt(older, i);
                compactTo.accept(new Revision(older.get(i).to() - 1));
                run.forEach(measured::remove);
                thin(connection, epoch, partitions, run);
                return true;
            }
        }
        return false;
    }

    private List<Partition> runEndingAt(List<Partition> older, int last) {
        int first = last;
        long kept = measured.get(older.get(last)).kept();
        while (first > 0 && older.get(last).to() - older.get(first - 1).from() <= WIDEST) {
            kept += measured.get(older.get(first - 1)).kept();
            if (kept > partitionBytes / 2) {
                break;
            }
            first--;
        }
        return older.subList(first, last + 1);
    }

    /** A copied document could otherwise keep an old key in a row that the re-encryption has passed. */
    private static boolean isBeingReencrypted(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(
                        "select from " + SchemaMigration.SCHEMA + ".encryption where rules is null")) {
            return found.next();
        }
    }

    /** A query for the runs of heartbeats: first, last and last but one revision, and the bytes of all but the last. */
    private static String streaks(String events) {
        return """
                select min(revision) as first, max(revision) as last, max(revision) filter (where followed) as removed,
                       sum(bytes) filter (where followed) as bytes
                from (select %1$s, revision, %2$s as heartbeat, %3$s as bytes,
                             lead(%2$s, 1, false) over by_object as followed,
                             count(*) filter (where not %2$s) over by_object as streak
                      from %4$s window by_object as (partition by %1$s order by revision)) marked
                where heartbeat group by %1$s, streak""".formatted(KEY, IS_HEARTBEAT, PartitionReplacement.BYTES, events);
    }

    private static Contents measure(Connection connection, Partition partition) throws SQLException {
        String sql = "select (select sum(%s) from %s), (select sum(bytes) from (%s) streaks)"
                .formatted(PartitionReplacement.BYTES, partition.name(), streaks(partition.name()));
        try (Statement statement = connection.createStatement();
                ResultSet sums = statement.executeQuery(sql)) {
            sums.next();
            return new Contents(sums.getLong(1) - sums.getLong(2), sums.getLong(2));
        }
    }

    private static void thin(Connection connection, long epoch, EventPartitions partitions, List<Partition> run)
            throws SQLException {
        String range = "revision >= " + run.get(0).from() + " and revision < "
                + run.get(run.size() - 1).to();
        List<Long> firsts = new ArrayList<>();
        List<Long> lasts = new ArrayList<>();
        long lastRemoved = 0;
        try (Statement statement = connection.createStatement();
                ResultSet streaks = statement.executeQuery(streaks(EVENT + " where " + range))) {
            while (streaks.next()) {
                firsts.add(streaks.getLong("first"));
                lasts.add(streaks.getLong("last"));
                lastRemoved = Math.max(lastRemoved, streaks.getLong("removed"));
            }
        }
        if (lastRemoved == 0) {
            return;
        }
        String kept = """
                select %1$s, previous_revision, previous_document from %2$s where not %3$s
                union all
                select %1$s, earlier, coalesce(earlier_document, (select p.document from %2$s p where p.revision = earlier))
                from unnest(%4$s, %5$s) as streak (first, last)
                join (select revision as first, previous_revision as earlier, previous_document as earlier_document
                      from %2$s where %6$s) beginning using (first)
                join %2$s on revision = last""".formatted(
                        PartitionReplacement.COLUMNS,
                        EVENT,
                        IS_HEARTBEAT,
                        PartitionReplacement.array(firsts),
                        PartitionReplacement.array(lasts),
                        range);
        PartitionReplacement.run(connection, epoch, partitions, run, lastRemoved, kept);
    }
}
