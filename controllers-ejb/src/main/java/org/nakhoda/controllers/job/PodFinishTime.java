package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** When a pod ended, by the best witness there is: a pod that was evicted or never started has no container that could tell. */
final class PodFinishTime {
    private PodFinishTime() {}

    static Instant of(Pod pod) {
        return ofContainers(pod)
                .or(() -> notReadySince(pod))
                .or(() -> askedToGo(pod))
                .or(() -> Timestamps.parse(pod.getMetadata().getCreationTimestamp()))
                .orElse(Instant.EPOCH);
    }

    /** Empty unless all of them have ended. Sidecars count, for they end after the others. */
    private static Optional<Instant> ofContainers(Pod pod) {
        Set<String> sidecars = pod.getSpec().getInitContainers().stream()
                .filter(container -> "Always".equals(container.getRestartPolicy()))
                .map(Container::getName)
                .collect(Collectors.toSet());
        List<Optional<Instant>> ends = Stream.concat(
                        pod.getStatus().getContainerStatuses().stream(),
                        pod.getStatus().getInitContainerStatuses().stream()
                                .filter(container -> sidecars.contains(container.getName())))
                .map(PodFinishTime::of)
                .toList();
        return ends.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : ends.stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
    }

    private static Optional<Instant> of(ContainerStatus container) {
        return container.getState() == null || container.getState().getTerminated() == null
                ? Optional.empty()
                : Timestamps.parse(container.getState().getTerminated().getFinishedAt());
    }

    private static Optional<Instant> notReadySince(Pod pod) {
        return PodStatusAccessors.condition(pod, "Ready")
                .filter(ready -> ConditionAccessor.FALSE.equals(ready.getStatus()))
                .flatMap(ready -> Timestamps.parse(ready.getLastTransitionTime()));
    }

    /** The deletion's timestamp is when the grace period will be over. */
    private static Optional<Instant> askedToGo(Pod pod) {
        Long grace = pod.getMetadata().getDeletionGracePeriodSeconds();
        return Timestamps.parse(pod.getMetadata().getDeletionTimestamp())
                .map(over -> over.minusSeconds(grace == null ? 0 : grace));
    }
}
