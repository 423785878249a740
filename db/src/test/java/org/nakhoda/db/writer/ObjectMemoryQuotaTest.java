package org.nakhoda.db.writer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;

class ObjectMemoryQuotaTest {
    private static final long LIMIT = 64 << 20;
    private static final long ORDINARY = 16 << 10;

    private final ObjectMemoryQuota quota = new ObjectMemoryQuota(LIMIT);
    private final List<StoredObject> stored = new ArrayList<>();

    /** Creates objects of 1 kB until one is rejected, and returns how many were admitted. */
    private int create(String namespace, long cacheBytes, int most) {
        for (int i = 0; i < most; i++) {
            ResourceKey key = new ResourceKey(GroupResource.core("pods"), namespace, "pod-" + i);
            EncodedDocument document = new EncodedDocument("uid", new byte[1000], 0, Map.of(), Map.of(), cacheBytes);
            quota.beginBatch();
            if (quota.admit(new Write.Create(key, document), null).isPresent()) {
                return i;
            }
            Revision revision = new Revision(stored.size() + 1L);
            StoredObject object =
                    new StoredObject(key, "uid", revision, document.at(revision), Map.of(), Map.of(), cacheBytes);
            stored.add(object);
            quota.committed(List.of(new StoreEvent(StoreEvent.Type.ADDED, object, null, true)));
        }
        return most;
    }

    @Test
    void small_objects_with_large_decoded_copies_are_stopped_and_other_namespaces_go_on() {
        assertThat(create("dense", 1 << 20, 1000)).isBetween(50, 63);
        assertThat(create("other", ORDINARY, 100)).isEqualTo(100);
    }

    @Test
    void ordinary_decoded_copies_are_charged_only_beyond_the_allowance_of_their_namespace() {
        for (int i = 0; i < 20; i++) {
            assertThat(create("team-" + i, ORDINARY, 500)).isEqualTo(500);
        }
        assertThat(quota.total()).isEqualTo(10_000 * 2000L);

        assertThat(create("crowded", ORDINARY, 10_000) * ORDINARY).isBetween(LIMIT / 2, LIMIT * 3 / 4);
    }

    @Test
    void deletions_give_back_all_that_was_charged() {
        create("dense", 1 << 20, 10);
        create("crowded", ORDINARY, 1000);

        stored.forEach(
                object -> quota.committed(List.of(new StoreEvent(StoreEvent.Type.DELETED, object, object, true))));

        assertThat(quota.total()).isZero();
    }
}
