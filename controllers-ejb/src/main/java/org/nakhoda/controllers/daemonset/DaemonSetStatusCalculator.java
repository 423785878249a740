package org.nakhoda.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatusBuilder;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Computes a DaemonSet's status. Of each node the oldest pod counts. */
final class DaemonSetStatusCalculator {
    private DaemonSetStatusCalculator() {}

    static DaemonSetStatus of(
            DaemonSet set, List<DaemonSetNodeState> sites, String hash, RollingUpdateBudget budget, Instant now) {
        List<DaemonSetNodeState> wanted =
                sites.stream().filter(DaemonSetNodeState::runs).toList();
        List<Pod> pods =
                wanted.stream().flatMap(site -> site.pods().stream().limit(1)).toList();
        int available = count(pods, pod -> PodStatusAccessors.isAvailable(pod, budget.minReady(), now));
        return new DaemonSetStatusBuilder(set.getStatus() == null ? new DaemonSetStatus() : set.getStatus())
                .withObservedGeneration(set.getMetadata().getGeneration())
                .withDesiredNumberScheduled(wanted.size())
                .withCurrentNumberScheduled(pods.size())
                .withNumberMisscheduled((int) sites.stream()
                        .filter(site -> !site.runs() && !site.pods().isEmpty())
                        .count())
                .withNumberReady(count(pods, PodStatusAccessors::isReady))
                .withUpdatedNumberScheduled(count(pods, pod -> DaemonSetPodFactory.isOf(pod, hash)))
                .withNumberAvailable(available)
                .withNumberUnavailable(wanted.size() - available)
                .build();
    }

    private static int count(List<Pod> pods, Predicate<Pod> which) {
        return (int) pods.stream().filter(which).count();
    }
}
