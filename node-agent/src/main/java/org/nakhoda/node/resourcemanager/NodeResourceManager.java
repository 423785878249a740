package org.nakhoda.node.resourcemanager;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.node.cri.v1.ContainerConfig;

/**
 * Allocates one kind of node resource to pods, such as CPUs, memory or devices. Different pods' loops call it at the same time, and every
 * call may come again.
 */
public interface NodeResourceManager {
    /** @param reason and message are those of the pod's status */
    record Rejection(String reason, String message) {}

    /** Sets aside what a pod needs that the node has just taken. It is not asked again for a pod that ran before the agent started. */
    default Optional<Rejection> allot(Pod pod) {
        return Optional.empty();
    }

    /**
     * At each turn of a pod that is to run, before its sandbox is made. What takes long goes on elsewhere, and wakes the pod.
     *
     * @return whether the pod may go on
     */
    default boolean prepare(Pod pod) {
        return true;
    }

    /**
     * Has the last word on a container that is about to be made.
     *
     * @throws ResourceAllocationException if it cannot be made now
     */
    default void equip(Pod pod, Container container, ContainerConfig.Builder config)
            throws ResourceAllocationException {}

    /** The names of the pod's containers that share their processors with nobody. They are not throttled, nor is their pod. */
    default Set<String> withOwnProcessors(Pod pod) {
        return Set.of();
    }

    /**
     * Is asked under a lock, and so does nothing but compare.
     *
     * @return why this node will never give the one pod the sizes of the other
     */
    default Optional<String> againstResize(Pod granted, Pod wanted) {
        return Optional.empty();
    }

    /** Adds to what is said of a pod. */
    default void report(Pod pod, PodStatus status) {}

    /** Adds to what is said of the node. */
    default void report(NodeStatus status) {}

    /**
     * The pod's containers have ended for good, or it was refused. It may never have had anything.
     *
     * @throws IOException if that is to be tried again; the pod stays meanwhile
     */
    default void release(String uid) throws IOException {}

    /** All sources of pods have been heard: what is held for other pods than these is free. */
    default void keepOnly(Set<String> uids) {}
}
