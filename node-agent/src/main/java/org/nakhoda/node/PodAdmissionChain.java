package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.nakhoda.node.eviction.NodePressureConditions;
import org.nakhoda.node.pod.CriticalPodPreemption;
import org.nakhoda.node.pod.PodAdmissionCheck;
import org.nakhoda.node.shutdown.GracefulNodeShutdown;
import org.nakhoda.node.status.PodStatusInputs.Failure;

/** The checks that decide, in order, whether the node admits a pod now. */
record PodAdmissionChain(
        AgentContext around,
        GracefulNodeShutdown shutdown,
        NodePressureConditions pressure,
        BiConsumer<Pod, List<Pod>> makeRoom)
        implements PodAdmissionCheck {
    @Override
    public Optional<Failure> refusal(Pod pod) {
        if (shutdown.isUnderWay()) {
            return Optional.of(new Failure("NodeShutdown", GracefulNodeShutdown.REFUSAL));
        }
        return pressure.refusal(pod)
                .map(why -> new Failure(Failure.EVICTED, "Pod was rejected: " + why))
                .or(() -> lackOfRoom(pod));
    }

    private Optional<Failure> lackOfRoom(Pod pod) {
        Optional<Node> node = around.node().get();
        List<Pod> others = around.activePods().get();
        Optional<Failure> refusal = PodAdmissionCheck.check(pod, node, others);
        List<Pod> victims = refusal.map(why -> CriticalPodPreemption.victims(
                        pod, why, others, staying -> PodAdmissionCheck.check(pod, node, staying)
                                .isEmpty()))
                .orElse(List.of());
        if (victims.isEmpty()) {
            return refusal;
        }
        makeRoom.accept(pod, victims);
        return Optional.empty();
    }
}
