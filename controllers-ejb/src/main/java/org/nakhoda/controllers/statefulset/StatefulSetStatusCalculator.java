package org.nakhoda.controllers.statefulset;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Computes a StatefulSet's status. */
final class StatefulSetStatusCalculator {
    private StatefulSetStatusCalculator() {}

    /**
     * @param current the name of the revision that most pods have
     * @param update the name of the newest one; it becomes the current one when all pods have it and are ready
     */
    static StatefulSetStatus of(StatefulSet set, List<Pod> pods, String current, String update, Instant now) {
        int ready = count(pods, PodStatusAccessors::isReady);
        int updated = count(pods, pod -> has(pod, update));
        int wanted = Ordinals.of(set).count();
        boolean complete =
                StatefulSetPlan.isRolling(set) && updated == wanted && ready == wanted && pods.size() == wanted;
        return new StatefulSetStatusBuilder()
                .withObservedGeneration(set.getMetadata().getGeneration())
                .withReplicas(pods.size())
                .withReadyReplicas(ready)
                .withAvailableReplicas(
                        count(pods, pod -> PodStatusAccessors.isAvailable(pod, StatefulSetPlan.minReady(set), now)))
                .withCurrentReplicas(complete ? updated : count(pods, pod -> has(pod, current)))
                .withUpdatedReplicas(updated)
                .withCurrentRevision(complete ? update : current)
                .withUpdateRevision(update)
                .withCollisionCount(0)
                .build();
    }

    private static boolean has(Pod pod, String revision) {
        return !OwnerReferences.isTerminating(pod) && revision.equals(StatefulSetPodFactory.revision(pod));
    }

    private static int count(List<Pod> pods, Predicate<Pod> which) {
        return (int) pods.stream().filter(which).count();
    }
}
