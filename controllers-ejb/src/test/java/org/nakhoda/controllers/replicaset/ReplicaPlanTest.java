package org.nakhoda.controllers.replicaset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;
import static org.nakhoda.controllers.pod.PodFixtures.pod;
import static org.nakhoda.controllers.pod.PodFixtures.readyPod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaPlanTest {
    private static List<Pod> pods(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> readyPod("p" + i, "n1", NOON.minusSeconds(100)))
                .toList();
    }

    @Test
    void missingPodsAreMadeInOneGoUpToTheBurst() {
        assertThat(ReplicaPlan.of(3, pods(1), List.of(), NOON).create()).isEqualTo(2);
        assertThat(ReplicaPlan.of(5000, pods(1), List.of(), NOON).create()).isEqualTo(ReplicaPlan.BURST);
    }

    @Test
    void aFullSetNeedsNothing() {
        assertThat(ReplicaPlan.of(2, pods(2), List.of(), NOON)).isEqualTo(new ReplicaPlan(0, List.of()));
    }

    @Test
    void aNodeIsCrowdedByPodsThatAreNotReadyToo() {
        Pod alone = readyPod("alone", "quiet", NOON.minusSeconds(10));
        Pod crowded = readyPod("crowded", "busy", NOON.minusSeconds(5000));
        Pod starting = new PodBuilder(pod("sibling"))
                .editSpec()
                .withNodeName("busy")
                .endSpec()
                .build();

        assertThat(ReplicaPlan.of(1, List.of(alone, crowded), List.of(alone, crowded, starting), NOON)
                        .delete())
                .containsExactly(crowded);
    }

    @Test
    void surplusPodsGoInTheirOrder() {
        List<Pod> active = List.of(readyPod("ready", "n1", NOON.minusSeconds(100)), pod("unbound"));

        assertThat(ReplicaPlan.of(1, active, active, NOON).delete())
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactly("unbound");
    }
}
