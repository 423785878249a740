package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.SampleObjects.CONFIG_MAPS;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.data;
import static org.nakhoda.db.SampleObjects.delete;
import static org.nakhoda.db.SampleObjects.document;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.update;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.postgres.DatabaseTemplate;
import org.nakhoda.db.postgres.EmbeddedPostgres;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;

/** A store that is short of disk or memory rejects growth, accepts what frees room, and recovers by itself. */
@Timeout(120)
class CapacityTest {
    private final Path directory = TestServers.directory("store-capacity-");
    private ClusterStore store;

    private StoredObject committed(Write write) {
        return ((WriteOutcome.Committed) store.commit(write).join()).object();
    }

    private void assertFull(Write write, String... words) {
        assertThatThrownBy(() -> store.commit(write).join())
                .cause()
                .hasMessageContainingAll(words)
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.reason()).isEqualTo(StoreException.Reason.FULL));
    }

    private static Write change(StoredObject object, String data, Write.Priority priority) {
        return new Write.Update(
                object.key(), object.revision(), document(object.key(), data), WriteOrigin.UNKNOWN, priority);
    }

    @Test
    void disk_and_memory_are_guarded() throws Exception {
        try (SmallDisk disk = SmallDisk.at(directory, 400);
                EmbeddedPostgres server = EmbeddedPostgres.start(
                        DatabaseTemplate.in(directory.resolve("postgres")),
                        directory.resolve("postgres.log"),
                        Duration.ofSeconds(30))) {
            StoreOptions options = StoreOptions.defaults().withObjectBytes(1 << 20);
            store = ClusterStoreFactory.openOver(server, SampleObjects.INDEXER, options);
            try {
                nearlyFullDisk(disk);
                fullMemory();
            } finally {
                store.close();
            }
        } finally {
            TestServers.delete(directory);
        }
    }

    private void nearlyFullDisk(SmallDisk disk) throws Exception {
        StoredObject object = committed(create(key("a"), "one"));
        disk.fillBut(30 << 20);

        assertFull(create(key("b"), "one"), "disk", "Free space", "history-size");
        assertFull(update(object, "two"), "disk");
        assertThat(store.commit(create(key("a"), "again")).join()).isInstanceOf(WriteOutcome.AlreadyExists.class);
        object = committed(change(object, "renewed", Write.Priority.ESSENTIAL));
        committed(delete(committed(change(object, "marked", Write.Priority.DELETION))));
        assertThat(store.probe()).isEmpty();
        assertThat(store.usage().diskLow()).isTrue();
        assertThat(store.usage().rejectedWrites()).isEqualTo(2);

        disk.relieve();
        committed(create(key("b"), "one"));
        assertThat(store.usage().diskLow()).isFalse();
    }

    private void fullMemory() {
        String large = "x".repeat(50_000);
        List<StoredObject> loud = new ArrayList<>();
        for (int i = 0; i < 18; i++) {
            loud.add(committed(create(key(CONFIG_MAPS, "loud", "o" + i), large)));
        }

        assertFull(create(key(CONFIG_MAPS, "loud", "more"), large), "namespace loud", "master-heap");
        assertFull(update(loud.get(0), large + large), "namespace loud");
        committed(create(key(CONFIG_MAPS, "quiet", "a"), large));
        committed(update(loud.get(1), "y".repeat(50_000)));
        committed(change(loud.get(2), large + "status", Write.Priority.ESSENTIAL));
        committed(delete(committed(change(loud.get(3), large + "marked", Write.Priority.DELETION))));
        committed(delete(loud.get(4)));
        committed(create(key(CONFIG_MAPS, "loud", "more"), large));
        assertThat(store.usage().objectBytes())
                .isEqualTo(store.list(CONFIG_MAPS, "").objects().stream()
                        .mapToLong(object -> object.heapBytes()
                                - object.revision().toString().length()
                                + 700)
                        .sum());
    }
}
