package org.nakhoda.scheduler.cycle;

import java.util.Optional;
import java.util.Set;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.queue.RequeuePosition;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** Tells the cluster what became of a pod. Returns at once. */
public interface SchedulingReporter {
    void scheduled(PodInfo pod, SchedulingDecision.Placed decision);

    /** The pod is bound to the node when its volumes or devices are ready there; an autoscaler is not to take that node away. */
    void preparing(PodInfo pod, String node);

    /** @param nominated the node on which room is being made for the pod */
    void unschedulable(
            PodInfo pod,
            SchedulingDecision.Unschedulable decision,
            Optional<String> nominated,
            RequeuePosition standing,
            Set<ClusterEvent.Kind> wakesOn);

    /** The attempt or the binding went wrong. */
    void failed(PodInfo pod, String why);

    /** Waits while too much is still to be told. */
    default void awaitRoom() throws InterruptedException {}
}
