package org.nakhoda.controllers.node;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.Tolerations;

/** How long a pod may stay on a node with NoExecute taints. */
final class NoExecuteDeadline {
    private NoExecuteDeadline() {}

    /**
     * Zero if there is a taint that the pod does not tolerate, else the shortest of its tolerations; empty if it may stay for
     * ever. For each taint the first toleration that fits counts.
     */
    static Optional<Duration> limit(List<Toleration> tolerations, List<Taint> taints) {
        Optional<Duration> shortest = Optional.empty();
        for (Taint taint : taints) {
            if (!Tolerations.NO_EXECUTE.equals(taint.getEffect())) {
                continue;
            }
            Optional<Toleration> fitting = tolerations.stream()
                    .filter(toleration -> Tolerations.tolerates(toleration, taint))
                    .findFirst();
            if (fitting.isEmpty()) {
                return Optional.of(Duration.ZERO);
            }
            Optional<Duration> limit = fitting.map(Toleration::getTolerationSeconds)
                    .map(seconds -> Timestamps.bounded(Math.max(0, seconds)));
            if (limit.isPresent() && (shortest.isEmpty() || limit.get().compareTo(shortest.get()) < 0)) {
                shortest = limit;
            }
        }
        return shortest;
    }
}
