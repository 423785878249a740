package org.nakhoda.node.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.node.spec.PodFixtures.container;
import static org.nakhoda.node.spec.PodFixtures.pod;
import static org.nakhoda.node.spec.PodFixtures.using;
import static org.nakhoda.node.spec.PodFixtures.withResources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.status.PodStatusInputs.Failure;

class PodAdmissionCheckTest {
    private static final Node NODE = new NodeBuilder()
            .withNewMetadata()
            .withName("n")
            .endMetadata()
            .withNewStatus()
            .withAllocatable(Map.of("cpu", new Quantity("2"), "memory", new Quantity("1Gi"), "pods", new Quantity("3")))
            .endStatus()
            .build();

    private static Optional<String> refusal(Pod pod, Pod... others) {
        return PodAdmissionCheck.check(pod, Optional.of(NODE), List.of(others)).map(Failure::message);
    }

    @Test
    void whatAPodRequestsAsAWholeHasToFitBesideTheOthers() {
        Pod whole = withResources(pod(container("a")), "cpu=1500m", "cpu=2");

        assertThat(refusal(whole)).isEmpty();
        assertThat(refusal(whole, whole))
                .contains("Pod was rejected: Node didn't have enough resource: cpu, requested: 1500, used: 1500,"
                        + " capacity: 2000");
    }

    @Test
    void aResourceThatTheNodeDoesNotKnowIsSomebodyElsesMatter() {
        assertThat(refusal(pod(using("a", "example.com/gpu=1", "example.com/gpu=1"))))
                .isEmpty();
        assertThat(refusal(pod(using("a", "hugepages-2Mi=2Mi", "hugepages-2Mi=2Mi"))))
                .isPresent();
    }

    @Test
    void aPodForAnotherSystemIsRefusedAlsoBeforeTheNodeIsKnown() {
        Pod windows = new PodBuilder(pod(container("a")))
                .editSpec()
                .withNewOs("windows")
                .endSpec()
                .build();
        Pod labelled = new PodBuilder(pod(container("a")))
                .editMetadata()
                .addToLabels("kubernetes.io/os", "windows")
                .endMetadata()
                .build();

        assertThat(PodAdmissionCheck.check(windows, Optional.empty(), List.of()).map(Failure::reason))
                .contains("PodOSNotSupported");
        assertThat(PodAdmissionCheck.check(labelled, Optional.of(NODE), List.of())
                        .map(Failure::reason))
                .contains("PodOSSelectorNodeLabelDoesNotMatch");
    }

    @Test
    void ofTaintsOnlyThoseThatEvictKeepOutAPodThatIsBound() {
        Pod plain = pod(container("a"));
        Pod tolerant = new PodBuilder(plain)
                .editSpec()
                .addNewToleration()
                .withOperator("Exists")
                .endToleration()
                .endSpec()
                .build();

        assertThat(PodAdmissionCheck.check(plain, tainted("NoSchedule"), List.of()))
                .isEmpty();
        assertThat(PodAdmissionCheck.check(plain, tainted("NoExecute"), List.of())
                        .map(Failure::reason))
                .contains("TaintToleration");
        assertThat(PodAdmissionCheck.check(tolerant, tainted("NoExecute"), List.of()))
                .isEmpty();
    }

    private static Optional<Node> tainted(String effect) {
        return Optional.of(new NodeBuilder(NODE)
                .withNewSpec()
                .addNewTaint(effect, "repair", null, null)
                .endSpec()
                .build());
    }

    @Test
    void aPortOfTheNodeIsGivenOnce() {
        Container server = new ContainerBuilder(container("a"))
                .addNewPort()
                .withContainerPort(80)
                .withHostPort(8080)
                .endPort()
                .build();

        assertThat(refusal(pod(server), pod(container("b")))).isEmpty();
        assertThat(refusal(pod(server), pod(server)))
                .contains("Pod was rejected: Predicate NodePorts failed: node(s) didn't have free ports for the"
                        + " requested pod ports");
    }
}
