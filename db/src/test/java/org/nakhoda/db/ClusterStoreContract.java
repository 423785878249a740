package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.SampleObjects.CONFIG_MAPS;
import static org.nakhoda.db.SampleObjects.DEPLOYMENTS;
import static org.nakhoda.db.SampleObjects.PODS;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.data;
import static org.nakhoda.db.SampleObjects.delete;
import static org.nakhoda.db.SampleObjects.document;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.update;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;

/** What every {@link ClusterStore} guarantees, including the API server's in-memory fake. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
public abstract class ClusterStoreContract {
    /** An empty store, which the subclass opens before each test. */
    protected ClusterStore store;

    @Test
    void aCreatedObjectIsReadWithItsRevisionInItsBytes() {
        ResourceKey key = key("a");

        StoredObject created = committed(create(key, "one"));

        assertThat(store.get(key)).contains(created);
        assertThat(store.revision()).isEqualTo(created.revision());
        assertThat(Json.parse(created.json())
                        .path("metadata")
                        .path("resourceVersion")
                        .asString())
                .isEqualTo(created.revision().toString());
    }

    @Test
    void aKeyThatIsTakenIsNotCreatedAgain() {
        StoredObject first = committed(create(key("a"), "one"));

        WriteOutcome second = store.commit(create(key("a"), "two")).join();

        assertThat(second).isEqualTo(new WriteOutcome.AlreadyExists(first));
        assertThat(store.revision()).isEqualTo(first.revision());
    }

    @Test
    void anUpdateOfAnOldRevisionIsAConflictAndNamesTheCurrentObject() {
        StoredObject old = committed(create(key("a"), "one"));
        StoredObject current = committed(update(old, "two"));

        assertThat(store.commit(update(old, "three")).join()).isEqualTo(new WriteOutcome.Conflict(current));
        assertThat(store.commit(delete(old)).join()).isEqualTo(new WriteOutcome.Conflict(current));
        assertThat(data(store.get(key("a")).orElseThrow())).isEqualTo("two");
    }

    @Test
    void whatIsNotThereCannotBeUpdatedOrDeleted() {
        ResourceKey key = key("a");
        Revision any = new Revision(7);

        assertThat(store.commit(new Write.Update(key, any, document(key, "x"))).join())
                .isEqualTo(new WriteOutcome.NotFound());
        assertThat(store.commit(new Write.Delete(key, any, document(key, "x"))).join())
                .isEqualTo(new WriteOutcome.NotFound());
    }

    @Test
    void aDeletionHasARevisionOfItsOwnAndTheKeyIsFreeAfterwards() {
        StoredObject created = committed(create(key("a"), "one"));

        StoredObject deleted = committed(delete(created));

        assertThat(deleted.revision().isAfter(created.revision())).isTrue();
        assertThat(store.get(key("a"))).isEmpty();
        assertThat(committed(create(key("a"), "two")).revision().isAfter(deleted.revision()))
                .isTrue();
    }

    @Test
    void listsAreInKeyOrderAndKnowTheirNamespace() {
        for (String namespace : List.of("b", "a", "a-b", "aa")) {
            for (String name : List.of("2", "1", "10")) {
                committed(create(key(CONFIG_MAPS, namespace, name), "x"));
            }
        }
        committed(create(key(DEPLOYMENTS, "a", "other"), "x"));

        assertThat(names(store.list(CONFIG_MAPS, "")))
                .containsExactly(
                        "a/1", "a/10", "a/2", "a-b/1", "a-b/10", "a-b/2", "aa/1", "aa/10", "aa/2", "b/1", "b/10",
                        "b/2");
        assertThat(names(store.list(CONFIG_MAPS, "a"))).containsExactly("a/1", "a/10", "a/2");
        assertThat(names(store.list(CONFIG_MAPS, "none"))).isEmpty();
        assertThat(names(store.list(PODS, ""))).isEmpty();
        assertThat(store.list(CONFIG_MAPS, "").revision()).isEqualTo(store.revision());
    }

    @Test
    void aListIsContinuedAsItWas() {
        StoredObject a = committed(create(key("a"), "1"));
        StoredObject b = committed(create(key("b"), "1"));
        ListResult first = store.list(CONFIG_MAPS, "default");

        committed(create(key("aa"), "1"));
        committed(update(a, "2"));
        committed(delete(b));

        assertThat(store.listAt(CONFIG_MAPS, "default", first.revision())).contains(first);
        assertThat(names(store.list(CONFIG_MAPS, "default"))).containsExactly("default/a", "default/aa");
        assertThat(store.listAt(CONFIG_MAPS, "default", store.revision().next()))
                .isEmpty();
    }

    @Test
    void revisionsAreGivenInTheOrderOfSubmissionAndWritesOfOneBatchChain() {
        List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            outcomes.add(store.commit(create(key("a" + i), "x")));
            outcomes.add(store.commit(create(key("a" + i), "again")));
        }

        Revision last = Revision.NONE;
        for (int i = 0; i < outcomes.size(); i++) {
            WriteOutcome outcome = outcomes.get(i).join();
            if (i % 2 == 0) {
                StoredObject object = ((WriteOutcome.Committed) outcome).object();
                assertThat(object.revision()).isGreaterThan(last);
                last = object.revision();
            } else {
                assertThat(outcome).isInstanceOf(WriteOutcome.AlreadyExists.class);
            }
        }
        assertThat(store.list(CONFIG_MAPS, "").objects()).hasSize(500);
    }

    @Test
    void aWatcherSeesEveryChangeOfItsResourceAndNamespaceWithItsPredecessor() throws Exception {
        Revision begin = store.revision();
        WatchStream watch = store.watch(CONFIG_MAPS, "default", begin);
        StoredObject created = committed(create(key("a"), "1"));
        committed(create(key(CONFIG_MAPS, "elsewhere", "a"), "1"));
        committed(create(key(PODS, "default", "a"), "1"));
        StoredObject updated = committed(update(created, "2"));
        StoredObject deleted = committed(delete(updated));

        WatchStream.Batch batch = watch.drain(100);

        assertThat(batch.events())
                .containsExactly(
                        new StoreEvent(StoreEvent.Type.ADDED, created, null, true),
                        new StoreEvent(StoreEvent.Type.MODIFIED, updated, created, true),
                        new StoreEvent(StoreEvent.Type.DELETED, deleted, updated, true));
        assertThat(batch.upTo()).isEqualTo(deleted.revision());
    }

    @Test
    void anIdleWatcherIsStillToldHowFarItIs() throws Exception {
        WatchStream watch = store.watch(PODS, "", store.revision());

        StoredObject elsewhere = committed(create(key("a"), "1"));

        assertThat(watch.drain(10))
                .isEqualTo(new WatchStream.Batch(List.of(), elsewhere.revision(), WatchStream.State.OPEN));
    }

    @Test
    void aHealthyStoreHasNoTrouble() {
        assertThat(store.probe()).isEmpty();
    }

    @Test
    void aClosedStoreRefusesWritesAndClosesItsWatchers() throws Exception {
        WatchStream watch = store.watch(CONFIG_MAPS, "", store.revision());

        store.close();
        store.close();

        assertThat(watch.drain(1).state()).isEqualTo(WatchStream.State.CLOSED);
        assertThatThrownBy(() -> store.commit(create(key("a"), "x")).join())
                .satisfies(e -> assertReason(e, StoreException.Reason.UNAVAILABLE));
    }

    @Test
    void aWatcherGetsNoMoreEventsThanItAsksForAndNoBookmarkBeyondThem() throws Exception {
        Revision begin = store.revision();
        WatchStream watch = store.watch(CONFIG_MAPS, "", begin);
        StoredObject first = committed(create(key("a"), "1"));
        StoredObject second = committed(create(key("b"), "1"));

        WatchStream.Batch batch = watch.drain(1);

        assertThat(batch.events()).extracting(StoreEvent::object).containsExactly(first);
        assertThat(batch.upTo()).isEqualTo(first.revision());
        assertThat(watch.drain(1).events()).extracting(StoreEvent::object).containsExactly(second);
    }

    @Test
    void aClosedWatchSaysSoAndSignals() throws Exception {
        WatchStream watch = store.watch(CONFIG_MAPS, "", store.revision());
        CompletableFuture<Void> signalled = new CompletableFuture<>();

        watch.close();
        watch.onReady(() -> signalled.complete(null));

        signalled.get();
        assertThat(watch.drain(1).state()).isEqualTo(WatchStream.State.CLOSED);
    }

    StoredObject committed(Write write) {
        return ((WriteOutcome.Committed) store.commit(write).join()).object();
    }

    static void assertReason(Throwable thrown, StoreException.Reason reason) {
        assertThat(thrown).isInstanceOf(CompletionException.class);
        assertThat(((StoreException) thrown.getCause()).reason()).isEqualTo(reason);
    }

    static List<String> names(ListResult listing) {
        return listing.objects().stream()
                .map(object -> object.key().namespace() + "/" + object.key().name())
                .toList();
    }
}
