package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSwapStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.api.pod.Requirements;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.cri.v1.LinuxContainerResources;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.spec.PodSpecs;

/**
 * How much a container may swap: nothing, unless the node is set to LimitedSwap and has control groups v2. Then a container of a
 * Burstable pod that is not critical, and requests less memory than its limit, has the share of the swap that it has of the memory.
 *
 * @param accounted whether the kernel counts swap by control groups; a limit is an error otherwise
 * @param capacity in bytes
 */
public record SwapLimit(boolean accounted, boolean limited, LongSupplier capacity) implements NodeResourceManager {
    private static final String V2_LIMIT = "memory.swap.max";

    /** @param cgroups where they are mounted */
    public static boolean isAccounted(Path cgroups) throws IOException {
        // the root group of version 2 has no limits, so its children tell
        try (Stream<Path> children = Files.list(cgroups)) {
            return Stream.concat(Stream.of(cgroups), children)
                    .anyMatch(group -> Files.exists(group.resolve(V2_LIMIT))
                            || Files.exists(group.resolve("memory.memsw.limit_in_bytes")));
        }
    }

    void limit(Pod pod, Container container, long memory, boolean unified, LinuxContainerResources.Builder resources) {
        if (accounted && unified) {
            resources.putUnified(V2_LIMIT, Long.toString(limited ? share(pod, container, memory) : 0));
        } else if (accounted) {
            // version 1 limits the sum
            resources.setMemorySwapLimitInBytes(resources.getMemoryLimitInBytes());
        }
    }

    private long share(Pod pod, Container container, long memory) {
        Requirements own = PodResourceRequirements.requirements(container);
        long request = own.requests().get("memory").value();
        boolean may = PodResourceRequirements.qosClass(pod) == QosClass.BURSTABLE
                && !PodSpecs.isCritical(pod)
                && request != own.limits().get("memory").value()
                && request <= memory;
        return may ? (long) ((double) request / memory * capacity.getAsLong()) : 0;
    }

    @Override
    public void report(NodeStatus status) {
        if (status.getNodeInfo() != null) {
            long bytes = capacity.getAsLong();
            status.getNodeInfo().setSwap(bytes == 0 ? null : new NodeSwapStatus(bytes));
        }
    }
}
