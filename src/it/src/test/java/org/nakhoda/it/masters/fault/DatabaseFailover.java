package org.nakhoda.it.masters.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Eventually;
import org.nakhoda.it.cluster.SqlSession;
import org.nakhoda.it.masters.topology.ExternalDatabase;
import org.nakhoda.it.masters.topology.MasterNode;
import org.nakhoda.it.masters.topology.MastersCluster;

/**
 * The shared database fails over to an asynchronous standby that lacks acknowledged changes.
 *
 * <p>Clients read from the masters' memory, so their history cannot show what the database holds. This fault therefore compares the
 * rows that only the old primary had with those of the new one, and expects the Event, the log line and the metric.
 */
public final class DatabaseFailover implements Fault {
    /** By how many revisions the standby lags at least. */
    private static final int LAG = 200;

    private static final String NEWEST = "(select max(revision) from nakhoda.event)";
    private static final String REPLAYED = "nakhoda_store_replayed_changes_total";
    private static final String LOSSES = "nakhoda_store_data_losses_total";

    /** What the masters notice of the primary's end. */
    public enum Primary {
        /** Its connections are closed and new ones refused. */
        CRASHES("crashes"),
        /** Its connections time out. */
        GOES_SILENT("goes silent");

        private final String words;

        Primary(String words) {
            this.words = words;
        }
    }

    /** The rows of the history after one revision, up to another. */
    private record Rows(long after, long last, long count, String digest) {
        static Rows in(SqlSession sql, long after, long last) {
            String rows = " from nakhoda.event where revision > " + after + " and revision <= " + last;
            return new Rows(
                    after,
                    last,
                    Long.parseLong(sql.query("select count(*)" + rows)),
                    sql.query("select md5(string_agg(concat(revision, kind, name, document), ',' order by revision))"
                            + rows));
        }
    }

    private final Primary primary;
    private final List<String> troubles = new ArrayList<>();

    public DatabaseFailover(Primary primary) {
        this.primary = primary;
    }

    @Override
    public String name() {
        return "failover to a lagging standby: the primary " + primary.words;
    }

    @Override
    public Duration lasting() {
        return Duration.ZERO;
    }

    @Override
    public Optional<String> impossible(MastersCluster cluster) {
        boolean pooled =
                cluster.sharedDatabase().flatMap(ExternalDatabase::pooler).isPresent();
        return pooled && primary == Primary.GOES_SILENT
                ? Optional.of("the masters are connected to PgBouncer")
                : FaultPreconditions.sharedDatabase(cluster);
    }

    /** Returns when the missing changes have been written again and reported. */
    @Override
    public void begin(MastersCluster cluster) throws InterruptedException {
        ExternalDatabase database = cluster.sharedDatabase().orElseThrow();
        long replayedBefore = metric(cluster, REPLAYED);
        long lossesBefore = metric(cluster, LOSSES);
        try (SqlSession old = database.primary().connect();
                SqlSession standby = database.standby().connect()) {
            Rows lost = lag(old, standby);
            assertThat(Rows.in(standby, lost.after(), lost.last()).count())
                    .as("changes on the standby that it is to lack")
                    .isZero();
            if (primary == Primary.GOES_SILENT) {
                cluster.network().cutServer(database.primary().port());
            }
            database.failOver();
            try {
                Eventually.eventually(() -> assertThat(Rows.in(standby, lost.after(), lost.last()))
                        .as("the lost changes, on the new primary")
                        .isEqualTo(lost));
                String message = Eventually.eventually(() -> event(cluster, lost));
                assertThat(cluster.masters()).as("log with: " + message).anyMatch(master -> master.logged(message));
                long replayed = metric(cluster, REPLAYED) - replayedBefore;
                assertThat(replayed).as(REPLAYED).isGreaterThanOrEqualTo(lost.count());
                assertThat(metric(cluster, LOSSES)).as(LOSSES).isEqualTo(lossesBefore);
                System.out.printf(
                        "the standby lacked at least %d changes and has them again; %s +%d; Event and log: %s%n",
                        lost.count(), REPLAYED, replayed, message);
            } catch (AssertionError e) {
                troubles.add(e.getMessage());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops replication while clients write. Returns acknowledged changes that only the primary has. */
    private static Rows lag(SqlSession primary, SqlSession standby) {
        standby.await("pg_last_wal_replay_lsn() >= '" + primary.query("select pg_current_wal_flush_lsn()") + "'");
        standby.query("alter system set primary_conninfo = ''");
        standby.query("select pg_reload_conf()");
        standby.await("not exists (select from pg_stat_wal_receiver)");
        // the startup process waits for more only when it has applied all that it received
        standby.await("exists (select from pg_stat_activity where wait_event = 'RecoveryRetrieveRetryInterval')");
        long stored = Long.parseLong(standby.query("select " + NEWEST));
        // batches are committed one after the other, so a later one proves that these were acknowledged
        primary.await(NEWEST + " >= " + (stored + LAG));
        long last = Long.parseLong(primary.query("select " + NEWEST));
        primary.await(NEWEST + " > " + last);
        return Rows.in(primary, stored, last);
    }

    /** The message of this failover's Event. */
    private static String event(MastersCluster cluster, Rows lost) {
        String events = get(
                cluster, cluster.leader(), "/api/v1/namespaces/default/events?fieldSelector=reason=DatabaseRolledBack");
        return Json.parse(events)
                .path("items")
                .valueStream()
                .map(event -> event.path("message").asString(""))
                .filter(message -> message.contains(" to " + lost.after() + "."))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no Event names revision " + lost.after() + ": " + events));
    }

    /** The sum over all masters. */
    private static long metric(MastersCluster cluster, String name) {
        return cluster.masters().stream()
                .flatMap(master -> get(cluster, master, "/metrics").lines())
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static String get(MastersCluster cluster, MasterNode master, String path) {
        return Eventually.eventually(
                () -> cluster.kubectl(master, "get", "--raw", path).orFail());
    }

    @Override
    public void end(MastersCluster cluster) {
        cluster.network().heal();
        try {
            cluster.sharedDatabase().orElseThrow().replaceStandby();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> troubles() {
        return List.copyOf(troubles);
    }
}
