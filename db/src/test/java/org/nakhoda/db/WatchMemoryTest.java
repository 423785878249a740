package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.db.SampleObjects.CONFIG_MAPS;
import static org.nakhoda.db.SampleObjects.PODS;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.update;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;
import org.nakhoda.db.watch.WatchCache;

/** Watchers of large objects hold a bounded number of bytes, each and all together, and still see every change once. */
class WatchMemoryTest extends BackupFixture {
    private static final long RING = 4 << 20;
    private static final String LARGE = "x".repeat(200_000);

    private WatchCache feed() {
        return ((PostgresClusterStore) store).feed();
    }

    private void reopen() {
        store.close();
        store = open(OPTIONS.withRing(1000, RING));
    }

    private static void awaitReady(WatchStream watch) {
        Semaphore ready = new Semaphore(0);
        watch.onReady(ready::release);
        ready.acquireUninterruptibly();
    }

    private List<Revision> rewrite(String namespace, int times) {
        List<Revision> revisions = new ArrayList<>();
        StoredObject object = committed(create(key(CONFIG_MAPS, namespace, "a"), LARGE));
        revisions.add(object.revision());
        for (int i = 1; i < times; i++) {
            object = committed(update(object, LARGE));
            revisions.add(object.revision());
        }
        return revisions;
    }

    @Test
    void stalled_replays_share_one_budget_and_lose_nothing() throws Exception {
        List<Revision> written = rewrite("default", 20);
        reopen();
        List<WatchStream> stalled = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            stalled.add(store.watch(CONFIG_MAPS, "", Revision.NONE));
            awaitReady(stalled.get(i));
        }

        assertThat(feed().bufferedBytes()).isLessThanOrEqualTo(RING);
        assertThat(feed().evictions()).isPositive();

        List<Revision> seen = new ArrayList<>();
        while (seen.size() < written.size()) {
            awaitReady(stalled.get(0));
            WatchStream.Batch batch = stalled.get(0).drain(Integer.MAX_VALUE);
            assertThat(batch.state()).isEqualTo(WatchStream.State.OPEN);
            assertThat(batch.events()).hasSizeLessThanOrEqualTo(4);
            batch.events().forEach(event -> seen.add(event.revision()));
        }
        assertThat(seen).isEqualTo(written);
    }

    @Test
    void stalled_live_watchers_of_many_namespaces_share_one_budget() throws Exception {
        reopen();
        List<WatchStream> stalled = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            stalled.add(store.watch(CONFIG_MAPS, "ns" + i, store.revision()));
            rewrite("ns" + i, 4);
        }

        assertThat(feed().bufferedBytes()).isLessThanOrEqualTo(RING);
        assertThat(stalled.get(0).drain(9).state()).isEqualTo(WatchStream.State.OVERRUN);
        assertThat(stalled.get(7).drain(9, 1).events()).hasSize(1);
        assertThat(stalled.get(7).drain(9).events()).hasSize(3);
    }

    @Test
    void a_replay_ends_when_the_database_has_dropped_events_that_the_feed_was_not_told_of() throws Exception {
        store.close();
        TestServers.forget(server);
        store = open(OPTIONS.withRing(5, RING).withHistory(Duration.ofDays(1), 1000, 600));
        fill(700);
        TestServers.execute(server, "drop table nakhoda.event_0");

        WatchStream watch = store.watch(PODS, "", Revision.NONE);
        awaitReady(watch);

        assertThat(watch.drain(99).state()).isEqualTo(WatchStream.State.OVERRUN);
    }
}
