package org.nakhoda.node.stats;

import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.nakhoda.node.cgroup.CgroupStats;

/**
 * A cgroup and its usage.
 *
 * @param since when it began
 * @param open what the group's processes have open; only of containers and sandboxes
 * @param network of the node for the root group, and of a pod for its sandbox; else empty
 */
record CgroupSample(
        Owner owner,
        Instant since,
        CgroupStats usage,
        Optional<ProcFs.OpenDescriptors> open,
        List<NetworkInterfaceUsage> network) {
    /**
     * Whose the group is; what does not apply is empty.
     *
     * @param id the group's path from the root group
     * @param name the id that the runtime knows it by
     * @param container empty for a sandbox
     */
    record Owner(String id, String name, String image, String container, String pod, String namespace) {
        static Owner nobody(String id) {
            return new Owner(id, "", "", "", "", "");
        }

        Labels labels() {
            return Labels.of(
                    "container", container, "id", id, "image", image, "name", name, "namespace", namespace, "pod", pod);
        }
    }
}
