package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;

/** Reads a pod's status. */
public final class PodStatusAccessors {
    private static final Duration A_SECOND = Duration.ofSeconds(1);

    private PodStatusAccessors() {}

    public static String phase(Pod pod) {
        return pod.getStatus() == null || pod.getStatus().getPhase() == null
                ? "Pending"
                : pod.getStatus().getPhase();
    }

    public static boolean isPending(Pod pod) {
        return phase(pod).equals("Pending");
    }

    /** Whether all its containers have ended for good. */
    public static boolean isFinished(Pod pod) {
        return isSucceeded(pod) || isFailed(pod);
    }

    public static boolean isSucceeded(Pod pod) {
        return phase(pod).equals("Succeeded");
    }

    public static boolean isFailed(Pod pod) {
        return phase(pod).equals("Failed");
    }

    /** Whether it counts as a replica: it runs or will run. */
    public static boolean isActive(Pod pod) {
        return !isFinished(pod) && !OwnerReferences.isTerminating(pod);
    }

    public static Optional<PodCondition> condition(Pod pod, String type) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> type.equals(condition.getType()))
                        .findFirst();
    }

    public static boolean isReady(Pod pod) {
        return condition(pod, "Ready")
                .filter(condition -> "True".equals(condition.getStatus()))
                .isPresent();
    }

    /** Since when it has been ready; empty if it is not. */
    public static Optional<Instant> readySince(Pod pod) {
        return condition(pod, "Ready")
                .filter(condition -> "True".equals(condition.getStatus()))
                .flatMap(condition -> Timestamps.parse(condition.getLastTransitionTime()));
    }

    /** Whether it has been ready for long enough to be relied upon. */
    public static boolean isAvailable(Pod pod, Duration minReady, Instant now) {
        return isReady(pod)
                && (minReady.isZero()
                        || readySince(pod)
                                .filter(since -> !since.plus(minReady).isAfter(now))
                                .isPresent());
    }

    /** When a ready pod that is not available yet will be. */
    private static Optional<Instant> availableAt(Pod pod, Duration minReady) {
        return readySince(pod).map(since -> since.plus(minReady));
    }

    /** How long until the first of the ready pods that are not available yet will be; a second at least, as times are whole. */
    public static Optional<Duration> untilNextAvailable(Collection<Pod> pods, Duration minReady, Instant now) {
        return pods.stream()
                .filter(pod -> !isAvailable(pod, minReady, now))
                .flatMap(pod -> availableAt(pod, minReady).stream())
                .min(Instant::compareTo)
                .map(at -> Duration.between(now, at))
                .map(wait -> wait.compareTo(A_SECOND) < 0 ? A_SECOND : wait);
    }

    public static boolean isScheduled(Pod pod) {
        return pod.getSpec().getNodeName() != null
                && !pod.getSpec().getNodeName().isEmpty();
    }
}
