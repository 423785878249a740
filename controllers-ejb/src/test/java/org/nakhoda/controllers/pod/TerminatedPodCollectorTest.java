package org.nakhoda.controllers.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.inPhase;
import static org.nakhoda.controllers.pod.PodFixtures.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminatedPodCollectorTest {
    private static Pod ended(String name, String created, String reason) {
        return new PodBuilder(inPhase(pod(name), "Failed"))
                .editMetadata()
                .withCreationTimestamp(created)
                .endMetadata()
                .editStatus()
                .withReason(reason)
                .endStatus()
                .build();
    }

    @Test
    void evictedPodsGoFirstAndThenTheOldest() {
        List<Pod> pods = List.of(
                ended("new", "2026-01-03T00:00:00Z", null),
                ended("old", "2026-01-01T00:00:00Z", null),
                ended("evicted", "2026-01-02T00:00:00Z", "Evicted"),
                pod("running"));

        assertThat(TerminatedPodCollector.surplus(pods.stream(), 1))
                .extracting(pod -> pod.name().name())
                .containsExactly("evicted", "old");
        assertThat(TerminatedPodCollector.surplus(pods.stream(), 3)).isEmpty();
    }
}
