package org.nakhoda.node.cgroup;

import io.fabric8.kubernetes.api.model.Pod;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.PodResourceRequirements;

/**
 * The limits of a pod's cgroup.
 *
 * @param cpuQuota microseconds in each {@link CpuShareConversions#PERIOD}; 0 for no limit
 * @param memoryBytes 0 for no limit
 */
public record PodCgroupLimits(long cpuShares, long cpuQuota, long memoryBytes) {
    /** Room for both, while containers change from the one to the other. */
    public PodCgroupLimits orMore(PodCgroupLimits other) {
        return new PodCgroupLimits(
                Math.max(cpuShares, other.cpuShares),
                wider(cpuQuota, other.cpuQuota),
                wider(memoryBytes, other.memoryBytes));
    }

    public PodCgroupLimits unthrottled() {
        return new PodCgroupLimits(cpuShares, 0, memoryBytes);
    }

    private static long wider(long one, long other) {
        return one == 0 || other == 0 ? 0 : Math.max(one, other);
    }

    /** A limit holds for the pod only if it has one itself or each of its containers has. */
    public static PodCgroupLimits of(Pod pod) {
        EffectivePodResources needs = PodResourceRequirements.of(pod.getSpec());
        if (needs.qosClass() == QosClass.BEST_EFFORT) {
            return new PodCgroupLimits(CpuShareConversions.MIN_SHARES, 0, 0);
        }
        ResourceList limits = needs.limits().only(needs::bounded);
        return new PodCgroupLimits(
                CpuShareConversions.shares(needs.requests().get("cpu").milliValue()),
                CpuShareConversions.quota(limits.get("cpu").milliValue()),
                limits.get("memory").value());
    }
}
