package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * Which of a Job's pods go first when there are too many: those that have done the least. Other than with replicas, neither the
 * nodes nor what the pods themselves say of their cost matters.
 */
final class JobPodDeletionOrder {
    static final Comparator<Pod> FIRST_TO_GO = Comparator.<Pod, Boolean>comparing(PodStatusAccessors::isScheduled)
            .thenComparing(pod -> !PodStatusAccessors.phase(pod).equals("Pending"))
            .thenComparing(PodStatusAccessors::isReady)
            .thenComparing(pod -> PodStatusAccessors.readySince(pod).orElse(Instant.MAX), Comparator.reverseOrder())
            .thenComparing(JobPodDeletionOrder::restarts, Comparator.reverseOrder())
            .thenComparing(
                    pod -> Timestamps.parse(pod.getMetadata().getCreationTimestamp())
                            .orElse(Instant.MAX),
                    Comparator.reverseOrder());

    private JobPodDeletionOrder() {}

    private static int restarts(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream()
                .map(ContainerStatus::getRestartCount)
                .mapToInt(JobAccessors::orZero)
                .max()
                .orElse(0);
    }
}
