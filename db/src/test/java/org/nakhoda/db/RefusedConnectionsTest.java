package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.key;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.postgres.DatabaseTemplate;
import org.nakhoda.db.postgres.EmbeddedPostgres;
import org.nakhoda.db.store.ClusterStore;

/** Three masters over an external database that refuses new connections. Each master has a role of its own. */
@Tag("long")
@Timeout(180)
class RefusedConnectionsTest {
    private final Path directory = TestServers.directory("nakhoda-refused-");
    private EmbeddedPostgres postgres;
    private TestMasters masters;
    private ClusterStore leader;
    private long epoch;

    @BeforeEach
    void start() throws Exception {
        Path home = DatabaseTemplate.in(directory.resolve("postgres"));
        postgres = EmbeddedPostgres.start(home, directory.resolve("postgres.log"), Duration.ofSeconds(30));
        execute("create role m1 login password 'first'; grant create on database postgres to m1;"
                + " create role others login password 'first' in role m1");
        String url = "jdbc:postgresql://127.0.0.1:"
                + Files.readString(home.resolve("port")).strip() + "/postgres";
        masters = new TestMasters(Optional.of(new Settings.Database(url, "m1", "first")));
        leader = masters.first();
        masters.connectAs(new Settings.Database(url, "others", "first"));
        masters.join("m2");
        masters.join("m3");
        Eventually.is(() -> assertThat(leader.masters().orElseThrow().status())
                .filteredOn(status -> status.role() != MasterStatus.Role.LEARNER)
                .hasSize(3));
        assertThat(leader.probe()).isEmpty();
        epoch = leader.epoch().orElseThrow();
    }

    @AfterEach
    void stop() throws Exception {
        masters.close();
        postgres.close();
        TestServers.delete(directory);
    }

    @Test
    void aLeaderWithOpenConnectionsGoesOn() throws Exception {
        execute("alter role m1 password 'second' connection limit 0; alter role others connection limit 0");

        for (int probes = 0; probes < 3; probes++) {
            String last = lastProbe();
            Eventually.holds(() -> !lastProbe().equals(last));
        }

        assertThat(leader.probe()).isEmpty();
        leader.commit(create(key("a"), "1")).join();
        assertThat(leader.epoch()).contains(epoch);
    }

    @Test
    void aLeaderStaysAndSaysWhyWhileNoMasterCanConnect() throws Exception {
        execute("alter role m1 password 'second'; alter role others password 'second'");
        disconnectLeader();

        Eventually.is(() -> assertThat(leader.probe().orElse(""))
                .contains("reconnecting", "password authentication failed for user \"m1\""));
        // a follower connects only when the leader considers handing over to it
        Eventually.holds(() -> Files.readAllLines(directory.resolve("postgres.log")).stream()
                        .filter(line -> line.contains("password authentication failed for user \"others\""))
                        .count()
                >= 3);
        execute("alter role m1 password 'first'; alter role others password 'first'");

        Eventually.holds(() -> leader.commit(create(key("a"), "1")).join() != null);
        assertThat(leader.epoch()).contains(epoch);
    }

    @Test
    void aLeaderThatAloneCannotConnectHandsOver() throws Exception {
        execute("alter role m1 password 'second'");
        disconnectLeader();

        awaitWriteAtOneOf(epoch, "m2", "m3");
    }

    @Test
    void anElectedMasterThatAloneCannotConnectHandsOver() throws Exception {
        masters.handOver("m2");
        long before = masters.leader().epoch().orElseThrow();
        execute("alter role m1 password 'second'");

        elect("m1");

        awaitWriteAtOneOf(before, "m2", "m3");
    }

    @Test
    void theOnlyMasterThatCanConnectLeads() throws Exception {
        execute("alter role others password 'second'");

        elect("m2");

        awaitWriteAtOneOf(epoch, "m1");
    }

    /** Transfers Raft leadership, whether or not that master can then lead. */
    private void elect(String name) throws Exception {
        Eventually.holds(() -> {
            Optional<String> leading = masters.leading();
            try {
                if (leading.isPresent()) {
                    masters.get(leading.get()).masters().orElseThrow().transfer(name);
                }
                return leading.isPresent();
            } catch (MastersException notYet) {
                return false;
            }
        });
    }

    /** Leadership may move more than once on a busy machine, so whoever leads is looked up for each attempt. */
    private void awaitWriteAtOneOf(long afterEpoch, String... names) throws Exception {
        Eventually.holds(() -> Stream.of(names)
                .map(masters::get)
                .filter(store -> store.epoch().orElse(0L) > afterEpoch)
                .anyMatch(store -> store.commit(create(key("a"), "1")).join() != null));
    }

    private void disconnectLeader() throws SQLException {
        execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'm1'");
    }

    private String lastProbe() throws SQLException {
        return TestServers.query(postgres, "select at from nakhoda.probe");
    }

    private void execute(String sql) throws SQLException {
        TestServers.execute(postgres, sql);
    }
}
