package org.nakhoda.scheduler.snapshot;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.HostPort;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.client.volume.PodVolumeClaims;

/**
 * A pod with what the plugins ask for, worked out once when the pod is seen.
 *
 * @param nodeName the node that the pod is bound to, or null
 * @param started when its node took it; {@link Instant#MAX} before that
 * @param requests what the pod takes from a node (Kubernetes' "effective request")
 * @param scored what it counts for when nodes are compared: more, if containers do not say what they need
 * @param wishes null once it has a node: most pods of a cluster have one, and only count there
 */
public record PodInfo(
        String namespace,
        String name,
        String uid,
        String nodeName,
        LifecycleState life,
        Instant started,
        int priority,
        Map<String, String> labels,
        ResourceAmounts requests,
        ResourceAmounts scored,
        Set<HostPort> hostPorts,
        List<PodVolumeClaims.Use> claims,
        List<InlineDisk> disks,
        PodAffinityTerms terms,
        PendingPodConstraints wishes) {

    /** The reason of the condition that a victim of preemption is given. */
    public static final String PREEMPTED = "PreemptionByScheduler";

    /** What a container counts for when nodes are compared that does not say, so that such pods spread too. */
    private static final ResourceList ASSUMED =
            ResourceList.of(Map.of("cpu", Quantity.ofMilli(100), "memory", Quantity.ofBytes(200L << 20)));

    public enum LifecycleState {
        LIVING,
        TERMINATING,
        /** Terminating, to make room for another. */
        PREEMPTED,
        /** It has run to its end, and takes nothing from a node any more. */
        ENDED
    }

    public static PodInfo of(Pod pod) {
        PodSpec spec = pod.getSpec();
        ObjectMeta metadata = pod.getMetadata();
        PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        String node = spec.getNodeName() == null || spec.getNodeName().isEmpty() ? null : spec.getNodeName();
        EffectivePodResources needs = PodResourceRequirements.of(pod);
        ResourceList stated = needs.requests();
        ResourceAmounts requests = ResourceAmounts.of(stated);
        return new PodInfo(
                metadata.getNamespace(),
                metadata.getName(),
                metadata.getUid(),
                node,
                life(pod, status),
                Timestamps.parse(status.getStartTime()).orElse(Instant.MAX),
                spec.getPriority() == null ? 0 : spec.getPriority(),
                Map.copyOf(metadata.getLabels()),
                requests,
                scored(needs, stated, requests),
                HostPort.of(spec),
                List.copyOf(PodVolumeClaims.of(pod)),
                InlineDisk.of(spec),
                PodAffinityTerms.of(pod),
                node == null ? PendingPodConstraints.of(pod) : null);
    }

    private static LifecycleState life(Pod pod, PodStatus status) {
        if ("Succeeded".equals(status.getPhase()) || "Failed".equals(status.getPhase())) {
            return LifecycleState.ENDED;
        }
        if (!OwnerReferences.isTerminating(pod)) {
            return LifecycleState.LIVING;
        }
        return status.getConditions().stream().anyMatch(condition -> PREEMPTED.equals(condition.getReason()))
                ? LifecycleState.PREEMPTED
                : LifecycleState.TERMINATING;
    }

    /** A pod that requests something itself leaves nothing to assume of it. */
    private static ResourceAmounts scored(EffectivePodResources needs, ResourceList stated, ResourceAmounts requests) {
        ResourceAmounts scored = ResourceAmounts.of(
                needs.requests(needs.requestsAsWhole() ? ASSUMED.only(name -> !stated.has(name)) : ASSUMED));
        return scored.equals(requests) ? requests : scored;
    }

    PodInfo with(LifecycleState other) {
        return new PodInfo(
                namespace, name, uid, nodeName, other, started, priority, labels, requests, scored, hostPorts, claims,
                disks, terms, wishes);
    }

    /** While it waits; see {@link PendingPodConstraints#pod}. */
    public PodSpec spec() {
        return wishes.pod().getSpec();
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
