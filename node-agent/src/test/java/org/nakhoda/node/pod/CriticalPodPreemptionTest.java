package org.nakhoda.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.spec.PodFixtures;

class CriticalPodPreemptionTest {
    private static final int CRITICAL = 2_000_000_000;
    private static final Optional<Node> NODE = Optional.of(new NodeBuilder()
            .withNewMetadata()
            .withName("n")
            .endMetadata()
            .withNewStatus()
            .addToAllocatable("cpu", new io.fabric8.kubernetes.api.model.Quantity("4"))
            .addToAllocatable("memory", new io.fabric8.kubernetes.api.model.Quantity("4Gi"))
            .endStatus()
            .build());

    private final List<Pod> running = List.of(
            pod("idle", 0, "", ""),
            pod("burstable", 5, "cpu=1", ""),
            pod("lowly", 1, "cpu=1", ""),
            pod("guaranteed", 0, "cpu=1,memory=1Gi", "cpu=1,memory=1Gi"),
            pod("vital", CRITICAL, "cpu=1", ""));

    private static Pod pod(String name, int priority, String requests, String limits) {
        Pod pod = PodFixtures.pod(PodFixtures.using("c", requests, limits));
        pod.getMetadata().setName(name);
        pod.getSpec().setPriority(priority);
        return pod;
    }

    private List<String> victimsOf(Pod pod) {
        return CriticalPodPreemption.victims(
                        pod,
                        PodAdmissionCheck.check(pod, NODE, running).orElseThrow(),
                        running,
                        others -> PodAdmissionCheck.check(pod, NODE, others).isEmpty())
                .stream()
                .map(victim -> victim.getMetadata().getName())
                .toList();
    }

    @Test
    void no_more_go_than_have_to_and_the_guaranteed_last() {
        assertThat(victimsOf(pod("new", CRITICAL, "cpu=1", ""))).containsExactly("lowly");
        assertThat(victimsOf(pod("new", CRITICAL, "cpu=3", ""))).containsExactly("guaranteed", "burstable", "lowly");
    }

    @Test
    void none_goes_in_vain_or_for_an_ordinary_pod() {
        assertThat(victimsOf(pod("new", CRITICAL, "cpu=4", ""))).isEmpty();
        assertThat(victimsOf(pod("new", 1000, "cpu=1", ""))).isEmpty();
    }
}
