package org.nakhoda.controllers.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;
import static org.nakhoda.controllers.pod.PodFixtures.pod;
import static org.nakhoda.controllers.pod.PodFixtures.readyPod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PodDeletionOrderTest {
    private static List<String> order(Map<String, Long> readyOnNode, Pod... pods) {
        return Stream.of(pods)
                .sorted(PodDeletionOrder.firstToGo(readyOnNode, NOON))
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    @Test
    void podsThatServeNobodyGoFirst() {
        Pod ready = readyPod("ready", "n1", NOON.minusSeconds(60));
        Pod unbound = pod("unbound");
        Pod pending = new PodBuilder(pod("pending"))
                .editSpec()
                .withNodeName("n1")
                .endSpec()
                .build();
        Pod notReady = PodFixtures.inPhase(
                new PodBuilder(pending)
                        .editMetadata()
                        .withName("not-ready")
                        .endMetadata()
                        .build(),
                "Running");

        assertThat(order(Map.of(), ready, notReady, pending, unbound))
                .containsExactly("unbound", "pending", "not-ready", "ready");
    }

    @Test
    void theCostAnnotationDecidesAmongReadyPods() {
        Pod dear = new PodBuilder(readyPod("dear", "n1", NOON.minusSeconds(10)))
                .editMetadata()
                .addToAnnotations(PodDeletionOrder.COST, "100")
                .endMetadata()
                .build();
        Pod ordinary = readyPod("ordinary", "n1", NOON.minusSeconds(9000));

        assertThat(order(Map.of(), dear, ordinary)).containsExactly("ordinary", "dear");
    }

    @Test
    void crowdedNodesAreRelievedFirst() {
        Pod alone = readyPod("alone", "quiet", NOON.minusSeconds(60));
        Pod crowded = readyPod("crowded", "busy", NOON.minusSeconds(60));

        assertThat(order(Map.of("quiet", 1L, "busy", 3L), alone, crowded)).containsExactly("crowded", "alone");
    }

    @Test
    void theYoungestOfEqualsGoesFirst() {
        Pod old = readyPod("old", "n1", NOON.minusSeconds(5000));
        Pod young = readyPod("young", "n1", NOON.minusSeconds(5));

        assertThat(order(Map.of(), old, young)).containsExactly("young", "old");
    }

    @Test
    void amongEqualsASidecarThatKeepsRestartingDecides() {
        Pod calm = readyPod("calm", "n1", NOON.minusSeconds(60));
        Pod restless = new PodBuilder(readyPod("restless", "n1", NOON.minusSeconds(60)))
                .editSpec()
                .addNewInitContainer()
                .withName("proxy")
                .withRestartPolicy("Always")
                .endInitContainer()
                .endSpec()
                .editStatus()
                .addNewInitContainerStatus()
                .withName("proxy")
                .withRestartCount(7)
                .endInitContainerStatus()
                .endStatus()
                .build();

        assertThat(order(Map.of(), calm, restless)).containsExactly("restless", "calm");
    }
}
