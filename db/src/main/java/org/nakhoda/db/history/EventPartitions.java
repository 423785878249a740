package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.schema.SchemaMigration;

/**
 * The event table's partitions: made before the writer reaches them, dropped when the history that they hold is too old or too
 * large. Used by one thread, the writer's, between two batches, because both lock the whole table for a moment.
 *
 * <p>Partitions follow each other without a gap, but where a backup was restored: its history lies before the gap. People may
 * read that; watches may not, for they could have seen revisions within the gap. {@link PartitionTrim} leaves a gap too, to
 * keep watches from what it has removed.
 */
public final class EventPartitions {
    /**
     * How far revisions go on beyond those that are known where others may be missing: clients may have seen them, and a revision must not
     * stand for two states.
     */
    public static final long LEAP = 1_000_000;

    /**
     * An event whose predecessor lies this many revisions back keeps the state before with it, for the history would forget
     * the predecessor's own event before this one. Far less than how many events are kept, so that few events carry two
     * documents and all but the oldest of the kept ones can be undone.
     */
    public static final int FAR = 10_000;

    private static final String SCHEMA = SchemaMigration.SCHEMA;
    private static final Pattern BOUNDS = Pattern.compile("FROM \\('?(\\d+)'?\\) TO \\('?(\\d+)'?\\)");

    /** Of each partition by itself, so that no migration has to wait for them. A heartbeat enters the first alone. */
    private static final String INDEXES = """
            create index if not exists TABLE_by_object on SCHEMA.TABLE
                (api_group, resource, namespace, name, revision, previous_revision, routine);
            create index if not exists TABLE_notable on SCHEMA.TABLE (revision, namespace, resource) where not routine;
            create index if not exists TABLE_by_parent on SCHEMA.TABLE (parent) where parent is not null;
            create index if not exists TABLE_cuts on SCHEMA.TABLE (revision) where previous_revision = 0
            """.replace("SCHEMA", SCHEMA);

    private static final int SPARSE_WIDTHS = 16;

    private final long width;

    /** How many events {@link #prepareForEarlier} has placed in the first partition. */
    private long earlierEvents;

    /** In order; known after {@link #read}. */
    private final List<Partition> partitions = new ArrayList<>();

    /** @param width revisions per partition */
    public EventPartitions(long width) {
        this.width = width;
    }

    /** From inclusive, to exclusive. */
    record Partition(String table, long from, long to, boolean indexed) {
        static Partition of(long from, long to) {
            return new Partition("event_" + from, from, to, true);
        }

        String name() {
            return SCHEMA + "." + table;
        }

        private String bounds() {
            return " for values from (" + from + ") to (" + to + ");";
        }

        String create() {
            return "create table if not exists " + name() + " partition of " + SCHEMA + ".event" + bounds() + index();
        }

        String attach() {
            return "alter table " + SCHEMA + ".event attach partition " + name() + bounds();
        }

        String index() {
            return INDEXES.replace("TABLE", table) + ";";
        }
    }

    /** As the database has it now: see {@link #compactedTo()}. */
    public static Revision compactedTo(Connection connection) throws SQLException {
        return compactedTo(in(connection));
    }

    /**
     * Forgets the history, and lets another one begin {@link #LEAP} revisions later at least.
     *
     * @param newest that is known to have been given
     * @return the first revision of the history that begins
     */
    public Revision leapFrom(Connection connection, Revision newest) throws SQLException {
        read(connection);
        dropTo(connection, new Revision(Long.MAX_VALUE));
        return goOnBeyond(connection, newest);
    }

    /** As {@link #leapFrom}, but that the history stays before the gap. */
    public Revision goOnBeyond(Connection connection, Revision newest) throws SQLException {
        Revision first = new Revision(firstBeyond(newest.value()));
        prepareFor(connection, first);
        return first;
    }

    /** As {@link #goOnBeyond(Connection, Revision)}, in one transaction that fails if the epoch is over. */
    public void goOnBeyond(Connection connection, long epoch, Revision newest) throws SQLException {
        long first = firstBeyond(Math.max(newest.value(), end()));
        change(connection, epoch, Partition.of(first, first + width).create());
    }

    private long firstBeyond(long revision) {
        return ((revision + LEAP) / width + 1) * width;
    }

    /** The qualified name of the partition for a revision; empty if the history does not reach back to it. */
    public Optional<String> tableOf(Revision revision) {
        if (!revision.isAfter(compactedTo())) {
            return Optional.empty();
        }
        return partitions.stream()
                .filter(partition -> partition.from() <= revision.value() && revision.value() < partition.to())
                .map(Partition::name)
                .findFirst();
    }

    public void read(Connection connection) throws SQLException {
        List<Partition> found = in(connection);
        partitions.clear();
        partitions.addAll(found);
    }

    /** Whether the database has the partitions that are known here. */
    public boolean unchanged(Connection connection) throws SQLException {
        return in(connection).equals(partitions);
    }

    /** In order. */
    static List<Partition> in(Connection connection) throws SQLException {
        List<Partition> found = new ArrayList<>();
        try (PreparedStatement statement =
                        connection.prepareStatement("select c.relname, pg_get_expr(c.relpartbound, c.oid),"
                                + " to_regclass('" + SCHEMA + ".' || c.relname || '_by_parent') is not null"
                                + " from pg_inherits i join pg_class c on c.oid = i.inhrelid"
                                + " where i.inhparent = '" + SCHEMA + ".event'::regclass");
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                // null of one that is being dropped
                Matcher bounds = BOUNDS.matcher(String.valueOf(rows.getString(2)));
                if (bounds.find()) {
                    found.add(new Partition(
                            rows.getString(1),
                            Long.parseLong(bounds.group(1)),
                            Long.parseLong(bounds.group(2)),
                            rows.getBoolean(3)));
                }
            }
        }
        found.sort(Comparator.comparingLong(Partition::from));
        return found;
    }

    /** The revision up to which the history is gone, or is that of a restored backup. */
    public Revision compactedTo() {
        return compactedTo(partitions);
    }

    static Revision compactedTo(List<Partition> partitions) {
        int first = partitions.size() - 1;
        while (first > 0
                && partitions.get(first - 1).to() == partitions.get(first).from()) {
            first--;
        }
        return first < 0
                ? Revision.NONE
                : new Revision(Math.max(0, partitions.get(first).from() - 1));
    }

    /** Makes sure that revisions up to {@code next} and half a partition more have a place. */
    public void prepareFor(Connection connection, Revision next) throws SQLException {
        while (end() <= next.value() + width / 2) {
            long from = Math.max(end(), next.value() - next.value() % width);
            partitions.add(create(connection, from, from + width));
        }
    }

    /** Makes sure that a revision has a place, of events that come with the newest first. */
    public void prepareForEarlier(Connection connection, Revision revision) throws SQLException {
        if (partitions.isEmpty() || revision.value() < partitions.get(0).from()) {
            // Thinned heartbeats leave days of revisions with few events, which would need a thousand partitions.
            boolean sparse = partitions.size() > 1 && earlierEvents < width / 10;
            long wide = sparse ? SPARSE_WIDTHS * width : width;
            long to = revision.value() - revision.value() % width + width;
            partitions.add(0, create(connection, Math.max(0, to - wide), to));
            earlierEvents = 0;
        }
        earlierEvents++;
    }

    private Partition create(Connection connection, long from, long to) throws SQLException {
        Partition partition = Partition.of(from, to);
        try (Statement statement = connection.createStatement()) {
            statement.execute(partition.create());
        }
        return partition;
    }

    /** Ends the partition that holds {@code newest} with that revision, and gives the rest of its range to a new one. */
    void closeAfter(Connection connection, long epoch, Partition partition, Revision newest) throws SQLException {
        Partition closed = new Partition(partition.table(), partition.from(), newest.value() + 1, partition.indexed());
        if (closed.to() < partition.to()) {
            change(
                    connection,
                    epoch,
                    "alter table " + SCHEMA + ".event detach partition " + partition.name() + ";" + closed.attach()
                            + Partition.of(closed.to(), partition.to()).create());
        }
    }

    /**
     * Runs statements as one transaction of an epoch. They are sent together, so a leader that freezes holds no lock against the
     * next one.
     */
    void change(Connection connection, long epoch, String statements) throws SQLException {
        // Dividing by zero fails the transaction if the epoch is over.
        String fence = "select 1 / count(*) from (select 1 from " + SCHEMA + ".leadership where id = 1 and epoch = "
                + epoch + " for share) led;";
        try (Statement statement = connection.createStatement()) {
            statement.execute(fence + statements);
        }
        read(connection);
    }

    /** In order. */
    List<Partition> all() {
        return List.copyOf(partitions);
    }

    /**
     * The first revision of the partition before the one that holds {@code next}. Where objects are large, partitions are far
     * narrower than {@link #FAR}, and earlier events may be dropped soon.
     */
    public long recentFrom(Revision next) {
        int index = partitions.size() - 1;
        while (index > 0 && partitions.get(index).to() > next.value()) {
            index--;
        }
        return index < 0 ? 0 : partitions.get(index).from();
    }

    /** Makes the indexes of the newest partition that an earlier release has made without them, if there is one. */
    public void indexOne(Connection connection) throws SQLException {
        for (int i = partitions.size() - 1; i >= 0; i--) {
            Partition partition = partitions.get(i);
            if (!partition.indexed()) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(INDEXES.replace("TABLE", partition.table()));
                }
                partitions.set(i, new Partition(partition.table(), partition.from(), partition.to(), true));
                return;
            }
        }
    }

    private long end() {
        return partitions.isEmpty() ? 0 : partitions.get(partitions.size() - 1).to();
    }

    /** The revision up to which the history is too old to be kept. */
    Optional<Revision> expired(Connection connection, Revision newest, HistoryRetention retention) throws SQLException {
        long upTo = 0;
        for (Partition partition : partitions) {
            if (newest.value() - partition.to() < retention.events()
                    || !outlived(connection, partition, retention.age())) {
                break;
            }
            upTo = partition.to() - 1;
        }
        return upTo == 0 ? Optional.empty() : Optional.of(new Revision(upTo));
    }

    /** On the disk, with indexes. */
    static Map<String, Long> sizes(Connection connection) throws SQLException {
        Map<String, Long> sizes = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select c.relname, pg_total_relation_size(c.oid)"
                        + " from pg_inherits i join pg_class c on c.oid = i.inhrelid"
                        + " where i.inhparent = '" + SCHEMA + ".event'::regclass")) {
            while (rows.next()) {
                sizes.put(rows.getString(1), rows.getLong(2));
            }
        }
        return sizes;
    }

    /** The {@link #FAR} events after a partition may need it to be undone, so that they have to be old too. */
    private static boolean outlived(Connection connection, Partition partition, Duration age) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet newest = statement.executeQuery("select extract(epoch from clock_timestamp() - at) from "
                        + SCHEMA + ".event where revision < " + (partition.to() + FAR)
                        + " order by revision desc limit 1")) {
            return !newest.next() || newest.getDouble(1) > age.toMillis() / 1000.0;
        }
    }

    public void dropTo(Connection connection, Revision upTo) throws SQLException {
        while (!partitions.isEmpty() && partitions.get(0).to() - 1 <= upTo.value()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("drop table if exists " + SCHEMA + "."
                        + partitions.get(0).table());
            }
            partitions.remove(0);
        }
    }
}
