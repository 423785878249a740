package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.nakhoda.db.SampleObjects.CONFIG_MAPS;
import static org.nakhoda.db.SampleObjects.PODS;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.data;
import static org.nakhoda.db.SampleObjects.delete;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.noise;
import static org.nakhoda.db.SampleObjects.update;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupException;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoredObject;

/** A namespace that writes much shortens its own history, and the history stays within its size. */
class HistoryQuotaTest extends BackupFixture {
    private static final long SIZE = 8 << 20;
    private static final StoreOptions SMALL = OPTIONS.withRing(5, 1 << 20).withHistoryUpTo(Duration.ofDays(7), SIZE);
    private static final String ON_DISK =
            "select sum(pg_total_relation_size(inhrelid)) from pg_inherits where inhparent = 'nakhoda.event'::regclass";
    private static final GroupResource NODES = GroupResource.core("nodes");

    private final Map<Revision, List<StoredObject>> quietStates = new HashMap<>();
    private final Map<Revision, List<StoredObject>> loudStates = new HashMap<>();

    private void put(ResourceKey key, String data) {
        committed(store.get(key).map(object -> update(object, data)).orElse(create(key, data)));
    }

    /** Writes twice the history's size: in one namespace, and as a node. */
    private void flood() {
        store.close();
        store = open(SMALL);
        quietStates.clear();
        loudStates.clear();
        Random random = new Random(1);
        for (int i = 0; i < 160; i++) {
            ResourceKey loud = i % 3 == 0 ? key(NODES, "", "n1") : key(CONFIG_MAPS, "loud", "o" + random.nextInt(3));
            if (i % 7 == 6) {
                store.get(loud).ifPresent(object -> committed(delete(object)));
            }
            put(loud, noise(100_000, i));
            if (i % 10 == 0) {
                put(key(CONFIG_MAPS, "quiet", "o" + random.nextInt(3)), "v" + i);
            }
            if (i % 6 == 0) {
                quietStates.put(
                        store.revision(), store.list(CONFIG_MAPS, "quiet").objects());
                loudStates.put(store.revision(), store.list(CONFIG_MAPS, "loud").objects());
            }
        }
    }

    private void assertOnlyTheLoudHavePaid() {
        List<Revision> kept = new ArrayList<>();
        try (HistoryReader past = store.past()) {
            quietStates.forEach((revision, objects) -> assertSame(
                    past.listAt(CONFIG_MAPS, "quiet", "", revision)
                            .orElseThrow()
                            .objects(),
                    objects));
            loudStates.forEach((revision, objects) -> {
                past.listAt(CONFIG_MAPS, "loud", "", revision).ifPresent(listing -> {
                    assertSame(listing.objects(), objects);
                    kept.add(revision);
                });
                past.listAt(CONFIG_MAPS, "loud", "o1", revision)
                        .ifPresent(listing -> assertSame(
                                listing.objects(),
                                objects.stream()
                                        .filter(object -> object.key().name().equals("o1"))
                                        .toList()));
            });
            assertThat(past.listAt(NODES, "", "n1", new Revision(20))).isEmpty();
            assertThat(past.listAt(CONFIG_MAPS, "", "", new Revision(20))).isEmpty();
            assertThat(past.begin(Optional.empty(), "quiet").orElseThrow())
                    .isBefore(past.begin(Optional.empty(), "loud").orElseThrow());
        }
        assertThat(kept).hasSizeBetween(3, loudStates.size() * 2 / 3);
    }

    @Test
    void a_flood_costs_only_its_own_history_also_after_a_restart_and_a_restore() throws Exception {
        flood();
        store.close();
        store = open(SMALL);

        assertThat(number(ON_DISK)).isBetween(SIZE / 2, SIZE * 11 / 10);
        assertThat(number("select count(*) from pg_inherits where inhparent = 'nakhoda.event'::regclass"))
                .isLessThan(40);
        assertOnlyTheLoudHavePaid();

        // A watch gets every change, or none.
        Revision newest = store.revision();
        Revision oldest = catchThrowableOfType(
                        CompactedException.class, () -> store.watch(CONFIG_MAPS, "quiet", new Revision(20)))
                .oldest();
        CollectingWatcher maps = new CollectingWatcher(store, CONFIG_MAPS, oldest);
        CollectingWatcher nodes = new CollectingWatcher(store, NODES, oldest);
        put(key(CONFIG_MAPS, "other", "last"), "");
        put(key(NODES, "", "last"), "");
        assertThat(maps.until(newest.next()).size()
                        + nodes.until(store.revision()).size())
                .isEqualTo(store.revision().value() - oldest.value())
                .isGreaterThan(20);

        // A backup goes back only as far as every namespace does, but holds all that is kept.
        byte[] backup = compressed(backup());
        destroyAndPlace(backup, "50");
        assertRefused(BackupException.Reason.OUTSIDE_OF_HISTORY, "as of revision ");
        Revision recent = loudStates.keySet().stream()
                .sorted(Comparator.reverseOrder())
                .skip(2)
                .findFirst()
                .orElseThrow();
        place(backup, recent.toString());
        store = open(OPTIONS);
        assertSame(store.list(CONFIG_MAPS, "loud").objects(), loudStates.get(recent));
        quietStates.keySet().removeIf(revision -> revision.isAfter(recent));
        loudStates.keySet().removeIf(revision -> revision.isAfter(recent));
        assertOnlyTheLoudHavePaid();
    }

    @Test
    void a_list_of_the_past_is_read_in_key_order_beyond_one_step_and_stops_when_asked() {
        fill(5200);
        ListResult then = store.list(PODS, "");
        then.objects().stream()
                .skip(100)
                .map(object -> store.commit(delete(object)))
                .toList()
                .forEach(CompletableFuture::join);
        List<StoredObject> some = new ArrayList<>();

        try (HistoryReader past = store.past()) {
            assertSame(past.listAt(PODS, "", "", then.revision()).orElseThrow().objects(), then.objects());
            past.scanAt(
                    PODS,
                    "fill",
                    "",
                    then.revision(),
                    Optional.of(then.objects().get(89).key()),
                    object -> some.add(object) && some.size() < 20);
        }

        assertSame(some, then.objects().subList(90, 110));
    }
}
