package org.nakhoda.node.topology;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.function.Function;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.api.pod.Requirements;
import org.nakhoda.client.pod.PodContainers;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.spec.PodSpecs;

/**
 * A container's request for an exclusive amount of one resource.
 *
 * @param uid its pod's
 * @param passing whether it ends before the pod's next container starts, which may then have the same
 */
public record ExclusiveResourceRequest(String uid, String container, boolean passing, String resource, long amount) {
    public static ExclusiveResourceRequest of(Pod pod, Container container, String resource, long amount) {
        boolean init = pod.getSpec().getInitContainers().stream()
                .anyMatch(one -> one.getName().equals(container.getName()));
        return new ExclusiveResourceRequest(
                pod.getMetadata().getUid(),
                container.getName(),
                init && !PodSpecs.isSidecar(container),
                resource,
                amount);
    }

    /** Whether a pod's containers may get processors and memory of their own. Those that share their pod's resources do not. */
    public static boolean isGuaranteed(Pod pod) {
        return PodResourceRequirements.qosClass(pod) == QosClass.GUARANTEED
                && PodResourceRequirements.requirements(pod.getSpec()).equals(Requirements.NONE);
    }

    /** Whether a Guaranteed pod would have other amounts of a resource. */
    public static boolean changes(String resource, Pod granted, Pod wanted) {
        Function<Pod, List<?>> requests = pod -> PodContainers.lasting(pod.getSpec())
                .map(container -> PodResourceRequirements.requirements(container)
                        .requests()
                        .get(resource))
                .toList();
        return isGuaranteed(granted) && !requests.apply(granted).equals(requests.apply(wanted));
    }

    /** @param demands of one pod's containers, in the order of their start */
    public static long mostAtOnce(List<ExclusiveResourceRequest> demands) {
        long lasting = 0;
        long most = 0;
        for (ExclusiveResourceRequest demand : demands) {
            most = Math.max(most, lasting + demand.amount);
            lasting += demand.passing ? 0 : demand.amount;
        }
        return most;
    }

    public boolean isFor(String name) {
        return container.equals(name);
    }
}
