package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.noise;
import static org.nakhoda.db.SampleObjects.update;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;

/** Heartbeats of several times the history's size take no change out of it. */
class HeartbeatThinningTest extends BackupFixture {
    private static final long SIZE = 8 << 20;
    private static final StoreOptions SMALL = OPTIONS.withRing(5, 1 << 20)
            .withHistory(Duration.ofDays(7), 100_000, 50_000)
            .withHistoryUpTo(Duration.ofDays(7), SIZE);
    private static final GroupResource NODES = GroupResource.core("nodes");
    private static final WriteOrigin HEARTBEAT = new WriteOrigin("node", "kubelet", WriteOrigin.NO_PARENT, true);
    private static final int NODE_COUNT = 10;
    private static final int ROUNDS = 800;

    /** The revision of each change of the first node, and that node as it was then. */
    private final Map<Revision, StoredObject> changes = new LinkedHashMap<>();

    private void beat(int round) {
        IntStream.range(0, NODE_COUNT)
                .mapToObj(number -> store.get(key(NODES, "", "n" + number)).orElseThrow())
                .map(node -> store.commit(new Write.Update(
                        node.key(),
                        node.revision(),
                        update(node, noise(3_000, round)).document(),
                        HEARTBEAT)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void assertEveryChangeIsKept() {
        try (HistoryReader past = store.past()) {
            changes.forEach((revision, node) -> {
                assertSame(past.listAt(NODES, "", "n0", revision).orElseThrow().objects(), List.of(node));
                assertThat(past.listAt(NODES, "", "", new Revision(revision.value() + 55))
                                .orElseThrow()
                                .objects())
                        .hasSize(NODE_COUNT);
            });
        }
    }

    @Test
    void every_change_outlasts_the_heartbeats_also_in_a_backup() throws Exception {
        store.close();
        store = open(SMALL);
        IntStream.range(0, NODE_COUNT).forEach(number -> committed(create(key(NODES, "", "n" + number), "new")));
        ResourceKey first = key(NODES, "", "n0");
        for (int round = 0; round < ROUNDS; round++) {
            if (round % 100 == 10) {
                committed(update(store.get(first).orElseThrow(), "change " + round));
                changes.put(store.revision(), store.get(first).orElseThrow());
            }
            beat(round);
        }

        assertThat(store.usage().historyBytes()).isLessThan(SIZE);
        assertThat(store.usage().historyTrims()).isZero();
        assertThat(number("select count(*) from nakhoda.event")).isLessThan(ROUNDS * NODE_COUNT / 4);
        assertEveryChangeIsKept();
        // a watch gets every heartbeat, or none
        assertThatThrownBy(() -> store.watch(NODES, "", new Revision(20))).isInstanceOf(CompactedException.class);

        Revision oldest = changes.keySet().iterator().next();
        destroyAndPlace(compressed(backup()), oldest.toString());
        store = open(SMALL);
        assertSame(List.of(store.get(first).orElseThrow()), List.of(changes.get(oldest)));
        assertThat(store.list(NODES, "").objects()).hasSize(NODE_COUNT);
    }
}
