package org.nakhoda.node.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.spec.PodFixtures;
import org.nakhoda.node.spec.PodSpecs;

class ApiPodSourceTest {
    @Test
    void aPodCannotBecomeCriticalByClaimingToBeStatic() {
        Pod pod = PodFixtures.pod(PodFixtures.container("a"));
        pod.getMetadata().setAnnotations(Map.of(PodSpecs.CONFIG_SOURCE, "file"));

        assertThat(PodSpecs.isCritical(ApiPodSource.fromApi(pod))).isFalse();
    }
}
