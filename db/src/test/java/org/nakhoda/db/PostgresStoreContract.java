package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.nakhoda.db.SampleObjects.CONFIG_MAPS;
import static org.nakhoda.db.SampleObjects.PODS;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.data;
import static org.nakhoda.db.SampleObjects.delete;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.update;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hibernate.StatelessSession;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.schema.CurrentObject;
import org.nakhoda.db.schema.Event;
import org.nakhoda.db.schema.HibernateDatabase;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;
import org.nakhoda.db.store.WriteOutcome;

/** What the real store guarantees in addition, on every kind of PostgreSQL server: durability, fencing and bounded memory. */
abstract class PostgresStoreContract extends ClusterStoreContract {
    private final List<ClusterStore> opened = new ArrayList<>();

    abstract DatabaseServer server();

    @BeforeEach
    void openStore() throws SQLException {
        TestServers.forget(server());
        store = open(StoreOptions.defaults());
    }

    @AfterEach
    void closeStores() {
        opened.forEach(ClusterStore::close);
    }

    private ClusterStore open(StoreOptions options) {
        ClusterStore fresh = ClusterStoreFactory.openOver(TestServers.shared(server()), SampleObjects.INDEXER, options);
        opened.add(fresh);
        return fresh;
    }

    private void reopen(StoreOptions options) {
        store.close();
        store = open(options);
    }

    @Test
    void everythingIsThereAgainAfterReopening() {
        StoredObject kept = committed(create(key("kept"), "quotes \" \\ and \u0000, \u2028 and \uD83D\uDEA2"));
        committed(delete(committed(create(key("gone"), "x"))));
        StoredObject changed = committed(update(committed(create(key(PODS, "ns", "p"), "1")), "2"));
        Revision last = store.revision();

        reopen(StoreOptions.defaults());

        assertThat(store.revision()).isGreaterThanOrEqualTo(last);
        assertThat(store.get(key("gone"))).isEmpty();
        assertThat(store.get(kept.key()).orElseThrow())
                .usingRecursiveComparison()
                .isEqualTo(kept);
        assertThat(store.get(changed.key()).orElseThrow())
                .usingRecursiveComparison()
                .isEqualTo(changed);
        assertThat(committed(create(key("next"), "x")).revision()).isGreaterThan(last);
    }

    @Test
    void anUnchangedListIsMadeOnce() {
        committed(create(key("a"), "x"));

        assertThat(store.list(CONFIG_MAPS, "").objects())
                .isSameAs(store.list(CONFIG_MAPS, "").objects());
    }

    @Test
    void aListThatMemoryDoesNotReachBackToIsNotContinued() {
        reopen(StoreOptions.defaults().withRing(10, 1 << 20));
        committed(create(key("a"), "1"));
        Revision old = store.revision();
        for (int i = 0; i < 20; i++) {
            committed(create(key("b" + i), "1"));
        }

        assertThat(store.listAt(CONFIG_MAPS, "", old)).isEmpty();
    }

    @Test
    void concurrentCompareAndSwapLosesNoIncrement() throws Exception {
        int threads = 8;
        int increments = 100;
        committed(create(key("counter"), "0"));
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        List<Future<Integer>> conflicts = new ArrayList<>();
        for (int t = 0; t < threads; t++) {
            conflicts.add(pool.submit(() -> increment(increments)));
        }

        int lost = 0;
        for (Future<Integer> thread : conflicts) {
            lost += thread.get();
        }
        pool.shutdown();

        assertThat(data(store.get(key("counter")).orElseThrow())).isEqualTo("" + threads * increments);
        assertThat(lost).as("a race that nobody loses proves nothing").isPositive();
    }

    private int increment(int times) {
        int lost = 0;
        for (int done = 0; done < times; ) {
            StoredObject current = store.get(key("counter")).orElseThrow();
            String more = Integer.toString(Integer.parseInt(data(current)) + 1);
            if (store.commit(update(current, more)).join() instanceof WriteOutcome.Committed) {
                done++;
            } else {
                lost++;
            }
        }
        return lost;
    }

    @Test
    void whatTheDatabaseRefusesHarmsNoOtherWriteOfItsBatch() {
        List<CompletableFuture<WriteOutcome>> good = new ArrayList<>();
        CompletableFuture<WriteOutcome> bad = null;
        for (int i = 0; i < 50; i++) {
            good.add(store.commit(create(key("good" + i), "x")));
            if (i == 25) {
                bad = store.commit(create(key("bad\u0000name"), "x"));
            }
        }

        assertThat(good).allSatisfy(future -> assertThat(future.join()).isInstanceOf(WriteOutcome.Committed.class));
        assertThatThrownBy(bad::join).satisfies(e -> assertReason(e, StoreException.Reason.UNAVAILABLE));
        assertThat(store.list(CONFIG_MAPS, "").objects()).hasSize(50);
    }

    @Test
    void aWatcherThatCannotKeepUpIsClosedAndTheOthersGoOn() throws Exception {
        reopen(StoreOptions.defaults().withWatchBuffer(5));
        WatchStream slow = store.watch(CONFIG_MAPS, "", store.revision());
        WatchStream quick = store.watch(CONFIG_MAPS, "", store.revision());
        int seen = 0;
        for (int i = 0; i < 20; i++) {
            committed(create(key("a" + i), "x"));
            seen += quick.drain(10).events().size();
        }

        assertThat(slow.drain(100).state()).isEqualTo(WatchStream.State.OVERRUN);
        assertThat(seen).isEqualTo(20);
        assertThat(quick.drain(1).state()).isEqualTo(WatchStream.State.OPEN);
    }

    @Test
    void aWatcherBehindWhomLargeObjectsPileUpIsClosedBeforeTheyFillTheMemory() throws Exception {
        reopen(StoreOptions.defaults().withRing(1000, 64 << 10));
        WatchStream slow = store.watch(CONFIG_MAPS, "", store.revision());
        WatchStream quick = store.watch(CONFIG_MAPS, "", store.revision());
        int seen = 0;
        for (int i = 0; i < 20; i++) {
            committed(create(key("a" + i), "x".repeat(4 << 10)));
            seen += quick.drain(10).events().size();
        }

        assertThat(slow.drain(100).state()).isEqualTo(WatchStream.State.OVERRUN);
        assertThat(seen).isEqualTo(20);
        assertThat(quick.drain(1).state()).isEqualTo(WatchStream.State.OPEN);
    }

    @Test
    void aWatcherThatBeginsInThePastReadsItFromTheDatabaseInPages() throws Exception {
        Revision begin = store.revision();
        for (int i = 0; i < 50; i++) {
            StoredObject created = committed(create(key("a" + i), "1"));
            committed(update(created, "2"));
            committed(create(key(PODS, "default", "p" + i), "x"));
        }
        reopen(StoreOptions.defaults().withRing(10, 1 << 20).withWatchBuffer(7));
        CollectingWatcher watcher = new CollectingWatcher(store, CONFIG_MAPS, begin);
        StoredObject last = committed(create(key("last"), "x"));

        List<StoreEvent> events = watcher.until(last.revision());

        assertThat(events).hasSize(101);
        assertThat(events).isSortedAccordingTo((a, b) -> a.revision().compareTo(b.revision()));
        assertThat(events).allSatisfy(event -> assertThat(event.previousKnown()).isTrue());
        assertThat(events.get(1).previous().revision())
                .isEqualTo(events.get(0).object().revision());
        assertThat(data(events.get(1).object())).isEqualTo("2");
    }

    @Test
    void watchersUnderLoadMissNothingAndSeeNothingTwice() throws Exception {
        reopen(StoreOptions.defaults().withRing(300, 1 << 20));
        Revision begin = store.revision();
        int writers = 4;
        int each = 500;
        ExecutorService pool = Executors.newFixedThreadPool(writers);
        List<Future<?>> writing = new ArrayList<>();
        for (int w = 0; w < writers; w++) {
            String prefix = "w" + w + "-";
            writing.add(pool.submit(() -> {
                for (int i = 0; i < each; i++) {
                    StoredObject created = committed(create(key(prefix + i), "1"));
                    if (i % 3 == 0) {
                        committed(delete(committed(update(created, "2"))));
                    }
                }
            }));
        }
        List<CollectingWatcher> collectors = new ArrayList<>();
        List<Revision> starts = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Revision now = store.revision();
            Revision start = i % 2 == 0 ? begin : new Revision(begin.value() + (now.value() - begin.value()) * i / 20);
            starts.add(start);
            collectors.add(new CollectingWatcher(store, CONFIG_MAPS, start));
            store.commit(create(key("between" + i), "x")).join();
        }
        for (Future<?> future : writing) {
            future.get();
        }
        pool.shutdown();
        Revision end = store.revision();

        for (int i = 0; i < collectors.size(); i++) {
            List<Long> seen = collectors.get(i).until(end).stream()
                    .map(event -> event.revision().value())
                    .toList();
            assertThat(seen).isEqualTo(every(starts.get(i), end));
        }
    }

    /** All revisions of this test are given to one resource, so a watcher must see each of them. */
    private static List<Long> every(Revision after, Revision upTo) {
        List<Long> all = new ArrayList<>();
        for (long r = after.value() + 1; r <= upTo.value(); r++) {
            all.add(r);
        }
        return all;
    }

    @Test
    void anOldHistoryIsCompactedAndSaysHowFarItReaches() throws Exception {
        StoreOptions small = StoreOptions.defaults().withRing(10, 1 << 20).withHistory(Duration.ZERO, 100, 50);
        TestServers.forget(server());
        reopen(small);
        for (int i = 0; i < 400; i++) {
            committed(create(key("a" + i), "x"));
        }
        Revision end = store.revision();
        // a store that opens compacts what is due
        reopen(small);
        Eventually.holds(() -> compacted(new Revision(200)));

        assertThatThrownBy(() -> store.watch(CONFIG_MAPS, "", new Revision(20)))
                .isInstanceOf(CompactedException.class)
                .satisfies(e -> assertThat(((CompactedException) e).oldest()).isBetween(new Revision(200), end));
        Revision retained = new Revision(end.value() - 90);
        assertThat(new CollectingWatcher(store, CONFIG_MAPS, retained).until(end))
                .hasSize(90);
        assertThat(store.list(CONFIG_MAPS, "").objects()).hasSize(400);
    }

    private boolean compacted(Revision revision) {
        try (WatchStream watch = store.watch(CONFIG_MAPS, "", revision)) {
            return false;
        } catch (CompactedException e) {
            return true;
        }
    }

    @Test
    void aSecondOpenerFencesTheFirst() {
        ClusterStore first = store;
        StoredObject before = committed(create(key("a"), "1"));
        ClusterStore second = open(StoreOptions.defaults());

        assertThat(second.epoch().orElseThrow()).isGreaterThan(first.epoch().orElseThrow());
        assertThatThrownBy(() -> first.commit(update(before, "2")).join())
                .satisfies(e -> assertReason(e, StoreException.Reason.NOT_LEADING));
        assertThat(first.epoch()).isEmpty();
        assertThat(first.probe()).isPresent();
        assertThat(second.get(key("a")).map(SampleObjects::data)).contains("1");
        assertThat(second.commit(update(second.get(key("a")).orElseThrow(), "3"))
                        .join())
                .isInstanceOf(WriteOutcome.Committed.class);
    }

    @Test
    void aLostConnectionHealsAndMemoryHoldsWhatWasCommitted() throws Exception {
        committed(create(key("a"), "1"));
        TestServers.execute(
                server(),
                "select pg_terminate_backend(pid) from pg_stat_activity"
                        + " where application_name = 'nakhoda' and pid <> pg_backend_pid()");

        Eventually.holds(() -> {
            StoredObject current = store.get(key("a")).orElseThrow();
            return store.commit(update(current, "2")).join() instanceof WriteOutcome.Committed;
        });

        Revision acknowledged = store.revision();
        reopen(StoreOptions.defaults());
        assertThat(store.get(key("a")).map(SampleObjects::data)).contains("2");
        assertThat(store.revision()).isEqualTo(acknowledged);
    }

    @Test
    void aCommitWhoseAnswerIsLostShowsUpInMemoryAndToWatchersOnce() throws Exception {
        store.close();
        SeveringProxy line = new SeveringProxy(server());
        store = ClusterStoreFactory.openOver(line, SampleObjects.INDEXER, StoreOptions.defaults());
        opened.add(store);
        StoredObject before = committed(create(key("a"), "1"));
        CollectingWatcher watcher = new CollectingWatcher(store, CONFIG_MAPS, before.revision());

        line.severNextAnswer();
        CompletableFuture<WriteOutcome> unknown = store.commit(update(before, "2"));

        assertThatThrownBy(unknown::join).satisfies(e -> assertReason(e, StoreException.Reason.UNKNOWN_OUTCOME));
        Eventually.holds(() -> data(store.get(key("a")).orElseThrow()).equals("2"));
        StoredObject seen = store.get(key("a")).orElseThrow();
        StoredObject after = committed(update(seen, "3"));
        List<StoreEvent> events = watcher.until(after.revision());
        assertThat(events).extracting(event -> data(event.object())).containsExactly("2", "3");
        assertThat(events.get(0).previous()).isEqualTo(before);
    }

    @Test
    void aChangeThatTheDatabaseLosesUnderAnOpenConnectionIsWrittenAgain() throws Exception {
        committed(create(key("a"), "1"));
        StoredObject lost = committed(create(key("b"), "1"));
        TestServers.execute(
                server(),
                "delete from nakhoda.event where name = 'b'; delete from nakhoda.current_object where name = 'b'");

        committed(create(key("c"), "1"));

        assertThat(store.usage().replayedChanges()).isOne();
        reopen(StoreOptions.defaults());
        assertThat(names(store.list(CONFIG_MAPS, ""))).containsExactly("default/a", "default/b", "default/c");
        assertThat(store.get(key("b")).map(StoredObject::revision)).contains(lost.revision());
    }

    @Test
    void theEntitiesMatchTheMigratedSchemaAndMapEveryTable() {
        try (HibernateDatabase database = HibernateDatabase.of(server().dataSource());
                StatelessSession session = database.open()) {
            SessionFactoryImplementor factory = session.getFactory().unwrap(SessionFactoryImplementor.class);
            Set<String> mapped = new HashSet<>();
            factory.getMappingMetamodel()
                    .forEachEntityDescriptor(
                            entity -> mapped.add(entity.getMappedTableDetails().getTableName()));
            // schema_history is Flyway's own
            List<String> tables = session.createNativeQuery("""
                    select 'nakhoda.' || relname from pg_class
                    where relnamespace = 'nakhoda'::regnamespace and relkind in ('r', 'p') and not relispartition
                      and relname <> 'schema_history'""", String.class).getResultList();

            factory.getSchemaManager().validateMappedObjects();
            assertThat(mapped).containsExactlyInAnyOrderElementsOf(tables);
        }
    }

    @Test
    void theEntitiesMapWhatWasWritten() {
        StoredObject first = committed(create(key("a"), "1"));
        StoredObject second = committed(update(first, "2"));

        try (HibernateDatabase database = HibernateDatabase.of(server().dataSource());
                StatelessSession session = database.open()) {
            CurrentObject row = session.createSelectionQuery("from CurrentObject", CurrentObject.class)
                    .getSingleResult();
            assertThat(row.key()).isEqualTo(new CurrentObject.Key("", "configmaps", "default", "a"));
            assertThat(row.revision()).isEqualTo(second.revision().value());
            assertThat(row.document()).isEqualTo(second.json());
            assertThat(session.createSelectionQuery("from Event order by revision", Event.class)
                            .getResultList())
                    .extracting(Event::kind, Event::revision, Event::previousRevision)
                    .containsExactly(
                            tuple('A', first.revision().value(), null),
                            tuple(
                                    'M',
                                    second.revision().value(),
                                    first.revision().value()));
        }
    }

    @Test
    void peopleCanQueryDocumentsAsJson() throws Exception {
        committed(create(key(PODS, "ns", "p"), "hello"));

        try (var connection = server().dataSource().getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(
                        "select name, object ->> 'data' from nakhoda.pods where namespace = 'ns'")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getString(1)).isEqualTo("p");
            assertThat(rows.getString(2)).isEqualTo("hello");
        }
    }
}
