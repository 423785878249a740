package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.nakhoda.node.eviction.Pressure;
import org.nakhoda.node.pod.NodeAdmission;
import org.nakhoda.node.pod.Preemption;
import org.nakhoda.node.shutdown.MachineShutdown;
import org.nakhoda.node.status.PodFacts.Failure;

/** All that decides whether the node takes a pod now, in its order. */
record NodeGate(Surroundings around, MachineShutdown shutdown, Pressure pressure, BiConsumer<Pod, List<Pod>> makeRoom)
        implements NodeAdmission {
    @Override
    public Optional<Failure> refusal(Pod pod) {
        if (shutdown.isUnderWay()) {
            return Optional.of(new Failure("NodeShutdown", MachineShutdown.REFUSAL));
        }
        return pressure.refusal(pod)
                .map(why -> new Failure(Failure.EVICTED, "Pod was rejected: " + why))
                .or(() -> lackOfRoom(pod));
    }

    private Optional<Failure> lackOfRoom(Pod pod) {
        Optional<Node> node = around.node().get();
        List<Pod> others = around.activePods().get();
        Optional<Failure> refusal = NodeAdmission.check(pod, node, others);
        List<Pod> victims = refusal.map(
                        why -> Preemption.victims(pod, why, others, staying -> NodeAdmission.check(pod, node, staying)
                                .isEmpty()))
                .orElse(List.of());
        if (victims.isEmpty()) {
            return refusal;
        }
        makeRoom.accept(pod, victims);
        return Optional.empty();
    }
}
