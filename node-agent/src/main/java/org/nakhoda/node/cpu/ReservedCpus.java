package org.nakhoda.node.cpu;

import io.fabric8.kubernetes.api.model.NodeStatus;
import java.util.Set;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.topology.CpuSetList;
import org.nakhoda.node.topology.NumaTopology;

/** The processors that {@code reserved-cpus} names are not allocatable, whatever {@code reserved} says of cpu. */
public record ReservedCpus(NumaTopology hardware, Set<Integer> ids) implements NodeResourceManager {
    /** @throws IllegalArgumentException if the machine does not have them, or has no others */
    public ReservedCpus {
        if (!hardware.ids().containsAll(ids) || ids.size() == hardware.cpus().size()) {
            throw new IllegalArgumentException(
                    "reserved-cpus: " + CpuSetList.text(ids) + " must be a subset of this machine's CPUs, "
                            + CpuSetList.text(hardware.ids()) + ", and leave at least one free");
        }
    }

    @Override
    public void report(NodeStatus status) {
        status.getAllocatable()
                .put(
                        "cpu",
                        new io.fabric8.kubernetes.api.model.Quantity(
                                Integer.toString(hardware.cpus().size() - ids.size())));
    }
}
