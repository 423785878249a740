package org.nakhoda.client.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.client.queue.ObjectName;

class CompressedInformerCacheTest {
    private static final int MANY = CompressedInformerCache.RECENT * 3;

    private final KubernetesSerialization json = ClientSerialization.lean();
    private final CompressedInformerCache<Pod> store =
            new CompressedInformerCache<>(ClientSerialization.reader(Pod.class));

    @Test
    void what_is_put_is_found_again_whether_packed_or_not() {
        IntStream.range(0, MANY).forEach(this::put);

        assertThat(store.names().size()).isEqualTo(MANY);
        assertThat(store.recentCount()).isEqualTo(CompressedInformerCache.RECENT);
        for (int i = 0; i < MANY; i++) {
            assertThat(store.get(key(i))).isEqualTo(pod(i));
        }
        assertThat(store.values()).hasSize(MANY).contains(pod(0), pod(MANY - 1));
    }

    @Test
    void few_large_objects_stay_decoded_and_their_readers_share_a_copy() {
        String mebibyte = "x".repeat(1 << 20);
        for (int i = 0; i < 20; i++) {
            put(
                    i,
                    new PodBuilder(pod(i))
                            .editMetadata()
                            .addToAnnotations("large", mebibyte)
                            .endMetadata()
                            .build());
        }

        assertThat(store.recentCount()).isEqualTo(7);
        List<Pod> first = store.values().toList();
        assertThat(store.values().toList())
                .usingElementComparator(Comparator.comparingInt(System::identityHashCode))
                .isEqualTo(first);
    }

    @Test
    void what_is_read_again_and_again_is_not_packed() {
        put(0);
        Pod first = store.get(key(0));
        for (int i = 1; i < MANY; i++) {
            put(i);
            assertThat(store.get(key(0))).isSameAs(first);
        }
    }

    @Test
    void what_is_replaced_or_removed_is_let_go() {
        put(0);
        put(1);
        WeakReference<Pod> replaced = new WeakReference<>(put(0, pod(0)));
        WeakReference<Pod> removed = new WeakReference<>(store.remove(key(1)));

        System.gc();

        assertThat(replaced.get()).isNull();
        assertThat(removed.get()).isNull();
    }

    @Test
    void a_walk_over_all_makes_nothing_recent() {
        IntStream.range(0, MANY).forEach(this::put);

        assertThat(store.values().filter(pod -> pod.getSpec() != null)).hasSize(MANY);

        assertThat(store.recentCount()).isEqualTo(CompressedInformerCache.RECENT);
    }

    @Test
    void a_newer_state_takes_the_place_of_a_packed_one() {
        IntStream.range(0, MANY).forEach(this::put);
        Pod newer =
                new PodBuilder(pod(0)).editSpec().withNodeName("n1").endSpec().build();

        assertThat(put(0, newer)).isEqualTo(pod(0));

        assertThat(store.get(key(0))).isEqualTo(newer);
        assertThat(store.remove(key(1))).isEqualTo(pod(1));
        assertThat(store.get(key(1))).isNull();
        assertThat(store.remove(key(1))).isNull();
        assertThat(store.names().size()).isEqualTo(MANY - 1);
    }

    @Test
    void many_readers_beside_a_writer_see_whole_objects() throws Exception {
        ExecutorService readers = Executors.newFixedThreadPool(3);
        try {
            IntStream.range(0, MANY).forEach(this::put);
            Future<?> writer = readers.submit(() -> IntStream.range(0, MANY).forEach(this::put));
            for (int reader = 0; reader < 2; reader++) {
                readers.submit(() -> IntStream.range(0, MANY)
                                .forEach(i -> assertThat(store.get(key(i))).isEqualTo(pod(i))))
                        .get();
            }
            writer.get();
        } finally {
            readers.shutdownNow();
        }
        assertThat(store.names().size()).isEqualTo(MANY);
        assertThat(store.recentCount()).isLessThanOrEqualTo(CompressedInformerCache.RECENT);
    }

    private void put(int i) {
        put(i, pod(i));
    }

    private Pod put(int i, Pod pod) {
        return store.put(key(i), pod, json.asJson(pod).getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectName key(int i) {
        return new ObjectName("default", "pod-" + i);
    }

    private static Pod pod(int i) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("pod-" + i)
                .addToLabels("number", "" + i)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage("localhost/image:" + i % 7)
                .withNewResources()
                .addToRequests("cpu", new Quantity("10m"))
                .endResources()
                .endContainer()
                .endSpec()
                .build();
    }
}
