package org.nakhoda.node.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.cri.v1.RuntimeCondition;
import org.nakhoda.node.spec.PodFixtures;

/** What a node says of itself, also one whose pods another network connects. */
class NodeObjectBuilderTest {
    private final NodeObjectBuilder objects =
            new NodeObjectBuilder("w1", List.of("10.0.0.7"), 10250, "containerd://1", PodFixtures.DEFAULTS);

    @Test
    void itIsNotReadyUntilTheNetworkHasItsConfigurationInPlace() {
        RuntimeCondition waiting = RuntimeCondition.newBuilder()
                .setType("NetworkReady")
                .setReason("NetworkPluginNotReady")
                .setMessage("Network plugin returns error: cni plugin not initialized")
                .build();

        NodeStatus before = objects.status(null, measured(waiting));
        NodeStatus after = objects.status(
                before, measured(waiting.toBuilder().setStatus(true).build()));

        assertThat(NodeObjectBuilder.isReady(before)).isFalse();
        assertThat(before.getConditions())
                .filteredOn(condition -> condition.getType().equals("Ready"))
                .extracting(NodeCondition::getMessage)
                .containsExactly("container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady"
                        + " message:Network plugin returns error: cni plugin not initialized");
        assertThat(NodeObjectBuilder.isReady(after)).isTrue();
    }

    @Test
    void whatTheNetworkSaysAboutTheNodeIsNotWrittenByTheAgent() {
        NodeStatus found = new NodeStatusBuilder()
                .addNewCondition()
                .withType("NetworkUnavailable")
                .withStatus("True")
                .endCondition()
                .build();

        NodeStatus status = objects.status(
                found,
                measured(RuntimeCondition.newBuilder()
                        .setType("NetworkReady")
                        .setStatus(true)
                        .build()));

        assertThat(status.getConditions())
                .extracting(NodeCondition::getType)
                .containsExactlyInAnyOrder("MemoryPressure", "DiskPressure", "PIDPressure", "Ready");
    }

    @Test
    void itDeclaresWhatItCanInTheOrderThatTheApiWants() {
        assertThat(objects.status(null, measured(RuntimeCondition.getDefaultInstance()))
                        .getDeclaredFeatures())
                .isSorted()
                .contains(
                        "InPlacePodLevelResourcesVerticalScaling",
                        "InPlacePodVerticalScalingInitContainers",
                        "RestartAllContainersOnContainerExits")
                .doesNotContain("UserNamespacesHostNetworkSupport");
    }

    @Test
    void pressureThatComesOrGoesIsNews() {
        NodeStatus well = under();
        NodeStatus full = under(PressureCondition.DISK, PressureCondition.PROCESSES);

        assertThat(NodeObjectBuilder.news(well, full)).containsExactly("NodeHasDiskPressure", "NodeHasInsufficientPID");
        assertThat(NodeObjectBuilder.news(full, full)).isEmpty();
        assertThat(NodeObjectBuilder.news(full, under(PressureCondition.MEMORY, PressureCondition.PROCESSES)))
                .containsExactly("NodeHasInsufficientMemory", "NodeHasNoDiskPressure");
        assertThat(full.getConditions())
                .extracting(NodeCondition::getReason)
                .contains("KubeletHasSufficientMemory", "KubeletHasDiskPressure", "KubeletHasInsufficientPID");
    }

    private NodeStatus under(PressureCondition... pressures) {
        MachineHealth health = new MachineHealth(Set.of(pressures), List.of(), false);
        return objects.status(null, new NodeObjectBuilder.Measurements(List.of(), List.of(), health, 0, Instant.EPOCH));
    }

    private static NodeObjectBuilder.Measurements measured(RuntimeCondition network) {
        RuntimeCondition runtime = RuntimeCondition.newBuilder()
                .setType("RuntimeReady")
                .setStatus(true)
                .build();
        return new NodeObjectBuilder.Measurements(
                List.of(runtime, network), List.of(), MachineHealth.WELL, 100L << 30, Instant.EPOCH);
    }
}
