package org.nakhoda.db.writer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;

class CapacityGuardTest {
    private final AtomicBoolean heapFull = new AtomicBoolean();
    private final CapacityGuard guard = new CapacityGuard(Optional::empty, 64 << 20, heapFull::get);

    @Test
    void while_the_heap_is_full_only_small_namespaces_may_grow() {
        EncodedDocument large = document(20 << 20);
        Revision revision = new Revision(1);
        ClusterStateSnapshot state = ClusterStateSnapshot.of(
                revision,
                List.of(new StoredObject(
                        key("large", "old"), "uid", revision, large.at(revision), Map.of(), Map.of(), 0)));
        guard.recount(state);

        heapFull.set(true);
        assertThat(admitted(state, "large", "small")).containsExactly("small");

        heapFull.set(false);
        assertThat(admitted(state, "large", "small")).containsExactly("large", "small");
    }

    private List<String> admitted(ClusterStateSnapshot state, String... namespaces) {
        List<PendingWrite> batch = Stream.of(namespaces)
                .map(namespace -> PendingWrite.of(new Write.Create(key(namespace, "new"), document(1000))))
                .toList();
        return guard.admit(batch, state).stream()
                .map(pending -> pending.write().key().namespace())
                .toList();
    }

    private static ResourceKey key(String namespace, String name) {
        return new ResourceKey(GroupResource.core("configmaps"), namespace, name);
    }

    private static EncodedDocument document(int bytes) {
        return new EncodedDocument("uid", new byte[bytes], 0, Map.of(), Map.of(), 0);
    }
}
