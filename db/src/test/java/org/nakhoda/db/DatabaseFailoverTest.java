package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.SampleObjects.CONFIG_MAPS;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.delete;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.update;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.membership.MasterAdministration.Happening;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.postgres.ExternalPostgres;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;

/** An external database fails over to an asynchronous standby that lacks acknowledged changes. */
@Tag("long")
@Timeout(180)
class DatabaseFailoverTest {
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<Happening> events = new CopyOnWriteArrayList<>();
    private PrimaryAndStandby servers;

    @BeforeEach
    void start() throws IOException {
        servers = new PrimaryAndStandby();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
        servers.close();
    }

    @Test
    void missingChangesAreWrittenAgainAndWatchersGoOn() throws Exception {
        ClusterStore store = firstOf(masters());
        StoredObject a = committed(store, create(key("a"), "1"));
        CollectingWatcher watcher = new CollectingWatcher(store, CONFIG_MAPS, a.revision());
        servers.stopReplication();
        committed(store, update(committed(store, create(key("b"), "1")), "2"));
        committed(store, delete(a));

        servers.failOver();
        Revision end = createEventually(store, "c");

        assertThat(watcher.until(end))
                .extracting(event -> event.type() + " " + event.object().key().name())
                .containsExactly("ADDED b", "MODIFIED b", "DELETED a", "ADDED c");
        assertThat(events).extracting(Happening::reason).containsExactly("DatabaseRolledBack");
        assertThat(store.usage().replayedChanges()).isEqualTo(3);
        assertThat(store.usage().dataLosses()).isZero();
        ClusterStore reopened = assertDatabaseHolds(store, "b", "c");
        assertThat(new CollectingWatcher(reopened, CONFIG_MAPS, a.revision()).until(end))
                .hasSize(4);
    }

    @Test
    void aTakeoverDoesNotWaitForAnIdleConnectionThatNoLongerAnswers() throws Exception {
        Duration noSocketTimeout = Duration.ZERO;
        PostgresClusterStore store = ClusterStoreFactory.openOver(
                new ExternalPostgres(servers.database(), noSocketTimeout),
                SampleObjects.INDEXER,
                StoreOptions.defaults());
        opened.add(store);
        store.depose();
        store.settle();
        String before = TestServers.query(servers.primary(), "select now()");
        store.warmUp();
        String prepared = "from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()"
                + " and backend_start > '" + before + "'";
        Eventually.holds(() -> "1".equals(TestServers.query(servers.primary(), "select count(*) " + prepared)));
        String backend = TestServers.query(servers.primary(), "select pid " + prepared);

        signal("-STOP", backend);
        try {
            FutureTask<Void> takeover = new FutureTask<>(() -> {
                store.leadAlone("successor");
                return null;
            });
            new Thread(takeover).start();
            takeover.get();
        } finally {
            signal("-CONT", backend);
        }

        committed(store, create(key("a"), "1"));
    }

    private static void signal(String signal, String pid) throws IOException {
        new ProcessBuilder("kill", signal, pid).start().onExit().join();
    }

    @Test
    void anIdleLeaderRestoresItsEpochAndPartitionsToo() throws Exception {
        StoreOptions narrow = StoreOptions.defaults().withHistory(Duration.ofDays(1), 100_000, 20);
        open(narrow).close();
        servers.stopReplication();
        ClusterStore store = open(narrow);
        for (int i = 0; i < 300; i++) {
            committed(store, create(key("a" + i), "1"));
        }

        servers.failOver();

        Eventually.holds(() -> store.usage().replayedChanges() == 300);
        assertThat(TestServers.query(servers.standby(), "select epoch from nakhoda.leadership"))
                .isEqualTo(store.epoch().orElseThrow().toString());
        assertThat(contents(open(narrow))).hasSize(300).isEqualTo(contents(store));
    }

    @Test
    void aLossBeyondMemoryIsReportedAndWatchersListAgain() throws Exception {
        ClusterStore store = open(StoreOptions.defaults().withRing(2, 1 << 20));
        committed(store, create(key("a"), "1"));
        servers.stopReplication();
        for (String name : List.of("b", "c", "d")) {
            committed(store, create(key(name), "1"));
        }
        Revision acknowledged = store.revision();
        WatchStream watch = store.watch(CONFIG_MAPS, "", acknowledged);

        servers.failOver();
        Revision next = createEventually(store, "e");

        assertThat(next).isGreaterThan(acknowledged);
        assertThat(watch.drain(1).state()).isEqualTo(WatchStream.State.OVERRUN);
        assertThat(store.usage().dataLosses()).isOne();
        ClusterStore reopened = assertDatabaseHolds(store, "a", "e");
        assertThatThrownBy(() -> reopened.watch(CONFIG_MAPS, "", acknowledged)).isInstanceOf(CompactedException.class);
    }

    @Test
    void aHistoryThatAnotherMasterContinuedDifferentlyIsNotMixedWithMemory() throws Exception {
        PostgresClusterStore store = open(StoreOptions.defaults());
        committed(store, create(key("a"), "1"));
        servers.stopReplication();
        committed(store, create(key("b"), "1"));
        store.depose();
        store.settle();
        servers.failOver();
        ClusterStore other = open(StoreOptions.defaults());
        committed(other, create(key("c"), "1"));
        committed(other, create(key("d"), "1"));

        store.leadAlone("again");

        assertThat(store.usage().dataLosses()).isOne();
        assertDatabaseHolds(store, "a", "c", "d");
    }

    @Test
    void aNewLeaderWritesAgainWhatItReceivedAsAFollower() throws Exception {
        TestMasters masters = threeMasters();
        servers.stopReplication();
        committed(masters.leader(), create(key("a"), "1"));
        Eventually.current(masters.get("m2"));
        Eventually.current(masters.get("m3"));

        servers.primary().close();
        masters.stop("m1");
        servers.failOver();
        Eventually.holds(() -> masters.leading().isPresent());
        createEventually(masters.leader(), "b");

        assertThat(masters.leader().usage().replayedChanges()).isOne();
        for (String name : List.of("m2", "m3")) {
            Eventually.current(masters.get(name));
            assertThat(contents(masters.get(name))).hasSize(2).isEqualTo(contents(masters.leader()));
        }
        assertDatabaseHolds(masters.leader(), "a", "b");
    }

    @Test
    void aFollowerWithChangesThatTheLeaderLacksTakesItsStateAndTheLossIsReported() throws Exception {
        TestMasters masters = threeMasters();
        committed(masters.leader(), create(key("a"), "1"));
        PostgresClusterStore follower = masters.get("m3");
        Eventually.current(follower);
        // Stands for the last change of a previous leader, which only this follower received.
        Revision next = follower.revision().next();
        EncodedDocument document = SampleObjects.document(key("lost"), "1");
        StoredObject lost = new StoredObject(key("lost"), document.uid(), next, document.at(next), Map.of(), Map.of());
        follower.feed().publish(List.of(new StoreEvent(StoreEvent.Type.ADDED, lost, null, true)));
        ClusterStore successor = masters.get("m2");
        successor.masters().orElseThrow().observe(events::add);

        masters.handOver("m2");
        Eventually.is(() -> assertThat(events).extracting(Happening::reason).contains("DatabaseLostWrites"));
        createEventually(successor, "b");

        Eventually.is(() -> assertThat(contents(follower)).hasSize(2).isEqualTo(contents(successor)));
        assertThatThrownBy(() -> successor.watch(CONFIG_MAPS, "", next)).isInstanceOf(CompactedException.class);
    }

    private TestMasters masters() throws IOException {
        TestMasters masters = new TestMasters(Optional.of(servers.database()));
        opened.add(masters);
        return masters;
    }

    private ClusterStore firstOf(TestMasters masters) {
        ClusterStore store = masters.first();
        store.masters().orElseThrow().observe(events::add);
        return store;
    }

    private TestMasters threeMasters() throws Exception {
        TestMasters masters = masters();
        masters.first();
        masters.join("m2");
        masters.join("m3");
        Eventually.is(() -> assertThat(masters.leader().masters().orElseThrow().status())
                .filteredOn(status -> status.role() != MasterStatus.Role.LEARNER)
                .hasSize(3));
        return masters;
    }

    private PostgresClusterStore open(StoreOptions options) throws IOException {
        PostgresClusterStore store = ClusterStoreFactory.openOver(
                new ExternalPostgres(servers.database(), options.socketTimeout()), SampleObjects.INDEXER, options);
        opened.add(store);
        return store;
    }

    /** @return a store that has loaded the database afresh */
    private ClusterStore assertDatabaseHolds(ClusterStore store, String... names) throws IOException {
        assertThat(store.list(CONFIG_MAPS, "").objects())
                .extracting(object -> object.key().name())
                .containsExactly(names);
        List<String> inMemory = contents(store);
        ClusterStore reopened = open(StoreOptions.defaults());
        assertThat(contents(reopened)).isEqualTo(inMemory);
        return reopened;
    }

    private static List<String> contents(ClusterStore store) {
        return store.list(CONFIG_MAPS, "").objects().stream()
                .map(object -> object.key().name() + "@" + object.revision() + "=" + SampleObjects.data(object))
                .toList();
    }

    private static StoredObject committed(ClusterStore store, Write write) {
        return ((WriteOutcome.Committed) store.commit(write).join()).object();
    }

    private static Revision createEventually(ClusterStore store, String name) throws Exception {
        Eventually.holds(() -> store.commit(create(key(name), "1")).join() != null);
        return store.get(key(name)).orElseThrow().revision();
    }
}
