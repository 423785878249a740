package org.nakhoda.node.topology;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.node.resourcemanager.NodeResourceManager;

/**
 * A resource manager whose resources lie on NUMA nodes. It allots nothing by itself: {@link TopologyManager} has it do so, for one pod at a
 * time.
 */
public interface HintProvider extends NodeResourceManager {
    /** What the container is to have of this supply, and has not been given. */
    List<ExclusiveResourceRequest> lacking(Pod pod, Container container);

    /**
     * Where a pod could have so much more, counting what its passing containers leave to it.
     *
     * @return empty if the resource lies nowhere in particular
     */
    Optional<List<TopologyHint>> hints(String uid, String resource, long amount, Set<Integer> nodes);

    /** @param near the nodes to take from first; none if any will do */
    void take(ExclusiveResourceRequest demand, Set<Integer> near) throws InsufficientResourcesException, IOException;
}
