package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.nakhoda.api.pod.Requirements;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.cgroup.CpuShareConversions;
import org.nakhoda.node.cri.v1.HugepageLimit;
import org.nakhoda.node.cri.v1.LinuxContainerResources;
import org.nakhoda.node.machine.MachineInfo;

/** A container's requests and limits as the kernel enforces them. */
public final class LinuxResources {
    private final long memoryCapacity;
    private final boolean unified;
    private final SwapLimit swap;

    /** @param unified whether the node has cgroup v2 */
    public LinuxResources(long memoryCapacity, boolean unified, SwapLimit swap) {
        this.swap = swap;
        this.memoryCapacity = memoryCapacity;
        this.unified = unified;
    }

    /** A container without a limit of its own may use all that its pod may. */
    public LinuxContainerResources of(Pod pod, Container container) {
        Requirements own = PodResourceRequirements.requirements(container);
        ResourceList limits = PodResourceRequirements.requirements(pod.getSpec())
                .limits()
                .with(own.limits().positive());
        Quantity cpu = limits.get("cpu");
        LinuxContainerResources.Builder resources = LinuxContainerResources.newBuilder()
                .setCpuShares(CpuShareConversions.shares(
                        (own.requests().has("cpu") ? own.requests().get("cpu") : cpu).milliValue()))
                .setMemoryLimitInBytes(limits.get("memory").value())
                .setOomScoreAdj(OomScore.of(pod, container, memoryCapacity));
        long quota = CpuShareConversions.quota(cpu.milliValue());
        if (quota > 0) {
            resources.setCpuPeriod(CpuShareConversions.PERIOD).setCpuQuota(quota);
        }
        if (unified) {
            // without it the kernel may leave a container half alive
            resources.putAllUnified(Map.of("memory.oom.group", "1"));
        }
        MachineInfo.hugePages()
                .keySet()
                .forEach(size -> resources.addHugepageLimits(HugepageLimit.newBuilder()
                        .setPageSize(size.ofKernel())
                        .setLimit(limits.get(size.resource()).value())));
        swap.limit(pod, container, memoryCapacity, unified, resources);
        return resources.build();
    }
}
