package org.nakhoda.node.topology;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The named CPUs or devices that a container holds. */
public interface ResourceGrant<T> extends ContainerAllocation {
    Set<T> ids();

    /** What init containers of a pod hold, and none of its lasting containers does. */
    static <T> Set<T> leftBy(List<? extends ResourceGrant<T>> ofPod) {
        Set<T> left = new HashSet<>();
        ofPod.stream().filter(grant -> grant.demand().passing()).forEach(grant -> left.addAll(grant.ids()));
        ofPod.stream().filter(grant -> !grant.demand().passing()).forEach(grant -> left.removeAll(grant.ids()));
        return left;
    }
}
