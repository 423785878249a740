package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.client.pod.PodContainers;
import org.nakhoda.client.pod.PodResourceRequirements;

/**
 * Who is killed first when the node's memory runs out: the higher the score, the sooner. Containers of burstable pods are
 * protected by what they request of the node's memory.
 */
final class OomScore {
    private static final int PROTECTED = -997;
    private static final int FIRST = 1000;
    private static final String NODE_CRITICAL = "system-node-critical";

    private OomScore() {}

    static int of(Pod pod, Container container, long memoryCapacity) {
        PodSpec spec = pod.getSpec();
        EffectivePodResources needs = PodResourceRequirements.of(spec);
        if (needs.qosClass() == QosClass.GUARANTEED || NODE_CRITICAL.equals(spec.getPriorityClassName())) {
            return PROTECTED;
        }
        if (needs.qosClass() == QosClass.BEST_EFFORT) {
            return FIRST;
        }
        long request = request(container);
        if (spec.getInitContainers().stream().anyMatch(init -> init.getName().equals(container.getName()))
                && PodContainers.isSidecar(container)) {
            // a sidecar outlives the main containers that need it
            request = Math.max(
                    request,
                    spec.getContainers().stream()
                            .mapToLong(OomScore::request)
                            .min()
                            .orElse(0));
        }
        long score = FIRST - FIRST * (request + unassigned(spec, needs)) / Math.max(1, memoryCapacity);
        return (int) Math.min(FIRST - 1, Math.max(FIRST + PROTECTED, score));
    }

    /** Each container's share of what the pod requests itself and no container does. */
    private static long unassigned(PodSpec spec, EffectivePodResources needs) {
        long ofPod = PodResourceRequirements.requirements(spec)
                .requests()
                .get("memory")
                .value();
        return ofPod == 0
                ? 0
                : (ofPod - needs.containerRequests().get("memory").value())
                        / (spec.getContainers().size()
                                + spec.getInitContainers().size());
    }

    private static long request(Container container) {
        return PodResourceRequirements.requirements(container)
                .requests()
                .get("memory")
                .value();
    }
}
