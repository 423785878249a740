package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.metrics.MetricRegistry;

/** Counts each container's termination once, in the first status that reports it. */
public final class TerminationCountingStatusSink implements PodStatusSink {
    private final PodStatusSink next;
    private final Counter terminations;

    public TerminationCountingStatusSink(PodStatusSink next, MetricRegistry metrics) {
        this.next = next;
        this.terminations = metrics.counter(
                "kubelet_terminated_containers_total",
                "Containers that have terminated.",
                "container_type",
                "exit_code",
                "reason");
    }

    @Override
    public void publish(Pod pod, PodStatus status, boolean gone) {
        PodStatus old = next.last(pod.getMetadata().getUid())
                .orElseGet(() -> Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new));
        count("init_container", old.getInitContainerStatuses(), status.getInitContainerStatuses());
        count("container", old.getContainerStatuses(), status.getContainerStatuses());
        count("ephemeral_container", old.getEphemeralContainerStatuses(), status.getEphemeralContainerStatuses());
        next.publish(pod, status, gone);
    }

    private void count(String type, List<ContainerStatus> before, List<ContainerStatus> after) {
        List<String> known =
                terminated(before).map(ContainerStateTerminated::getContainerID).toList();
        terminated(after)
                .filter(state -> !known.contains(state.getContainerID()))
                .forEach(state -> terminations
                        .labelValues(
                                type,
                                String.valueOf(state.getExitCode()),
                                Objects.requireNonNullElse(state.getReason(), ""))
                        .inc());
    }

    private static Stream<ContainerStateTerminated> terminated(List<ContainerStatus> statuses) {
        return statuses.stream()
                .flatMap(status -> Stream.of(status.getState(), status.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull);
    }

    @Override
    public Optional<PodStatus> last(String uid) {
        return next.last(uid);
    }

    @Override
    public void forget(String uid) {
        next.forget(uid);
    }
}
