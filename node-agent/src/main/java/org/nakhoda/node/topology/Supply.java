package org.nakhoda.node.topology;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.node.equipment.Equipment;

/** Equipment that lies on NUMA nodes. It allots nothing by itself: {@link Alignment} has it do so, for one pod at a time. */
public interface Supply extends Equipment {
    /** What the container is to have of this supply, and has not been given. */
    List<Demand> lacking(Pod pod, Container container);

    /**
     * Where a pod could have so much more, counting what its passing containers leave to it.
     *
     * @return empty if the resource lies nowhere in particular
     */
    Optional<List<Hint>> hints(String uid, String resource, long amount, Set<Integer> nodes);

    /** @param near the nodes to take from first; none if any will do */
    void take(Demand demand, Set<Integer> near) throws Shortage, IOException;
}
