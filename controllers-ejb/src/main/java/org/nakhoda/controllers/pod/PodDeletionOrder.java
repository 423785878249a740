package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.client.meta.Timestamps;

/**
 * Which pods go first when a set shrinks, as ReplicaSet's documentation orders them: not bound before bound, pending
 * before running, not ready before ready, lower {@code controller.kubernetes.io/pod-deletion-cost} first, from nodes with
 * more replicas first, ready for a shorter time first, more restarts first, younger first. Times count by orders of
 * magnitude, so that age alone does not fill the oldest nodes.
 */
public final class PodDeletionOrder {
    /** Annotation: an integer, 0 unless set. */
    public static final String COST = "controller.kubernetes.io/pod-deletion-cost";

    private PodDeletionOrder() {}

    /** @param onNode how many replicas of the set and its siblings a node has, ready or not */
    public static Comparator<Pod> firstToGo(Map<String, Long> onNode, Instant now) {
        return Comparator.<Pod, Boolean>comparing(PodStatusAccessors::isScheduled)
                .thenComparing(pod -> phaseRank(PodStatusAccessors.phase(pod)))
                .thenComparing(PodStatusAccessors::isReady)
                .thenComparing(PodDeletionOrder::cost)
                .thenComparing(
                        pod -> PodStatusAccessors.isScheduled(pod)
                                ? onNode.getOrDefault(pod.getSpec().getNodeName(), 0L)
                                : 0L,
                        Comparator.reverseOrder())
                .thenComparing(pod -> magnitude(PodStatusAccessors.readySince(pod), now))
                .thenComparing(PodDeletionOrder::restarts, Comparator.reverseOrder())
                .thenComparing(PodDeletionOrder::sidecarRestarts, Comparator.reverseOrder())
                .thenComparing(
                        pod -> magnitude(Timestamps.parse(pod.getMetadata().getCreationTimestamp()), now))
                .thenComparing(pod -> pod.getMetadata().getUid(), Comparator.nullsFirst(Comparator.naturalOrder()));
    }

    private static int phaseRank(String phase) {
        return switch (phase) {
            case "Pending" -> 0;
            case "Unknown" -> 1;
            default -> 2;
        };
    }

    private static int cost(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String value = annotations == null ? null : annotations.get(COST);
        try {
            return value == null ? 0 : Integer.parseInt(value);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static int restarts(Pod pod) {
        return pod.getStatus() == null ? 0 : most(pod.getStatus().getContainerStatuses());
    }

    private static int most(List<ContainerStatus> containers) {
        return containers.stream()
                .map(ContainerStatus::getRestartCount)
                .mapToInt(count -> count == null ? 0 : count)
                .max()
                .orElse(0);
    }

    private static int sidecarRestarts(Pod pod) {
        if (pod.getStatus() == null) {
            return 0;
        }
        Set<String> sidecars = pod.getSpec().getInitContainers().stream()
                .filter(container -> "Always".equals(container.getRestartPolicy()))
                .map(Container::getName)
                .collect(Collectors.toSet());
        return most(pod.getStatus().getInitContainerStatuses().stream()
                .filter(status -> sidecars.contains(status.getName()))
                .toList());
    }

    /** The binary logarithm of the age in seconds; younger is smaller. */
    private static int magnitude(Optional<Instant> since, Instant now) {
        long seconds =
                since.map(from -> now.getEpochSecond() - from.getEpochSecond()).orElse(0L);
        return seconds <= 0 ? 0 : 64 - Long.numberOfLeadingZeros(seconds);
    }
}
