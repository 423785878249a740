package org.nakhoda.controllers.endpoint;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.nakhoda.api.builtin.NetworkExcerpts;
import org.nakhoda.client.meta.Timestamps;

/** Annotates a slice that is about to be written with the time of the earliest change of a pod's readiness that the write carries. */
final class TriggerTime {
    private TriggerTime() {}

    /** @param present the Service's slices before the plan */
    static EndpointSlicePlan annotate(EndpointSlicePlan plan, List<EndpointSlice> present, List<Pod> pods) {
        if (plan.create().isEmpty() && plan.update().isEmpty()) {
            return plan;
        }
        Set<String> wasServing = present.stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(TriggerTime::isServing)
                .map(TriggerTime::podUid)
                .collect(Collectors.toSet());
        Map<String, Pod> byUid = pods.stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getUid(), pod -> pod, (one, same) -> one));
        UnaryOperator<EndpointSlice> annotated = slice -> with(
                slice,
                slice.getEndpoints().stream()
                        .filter(endpoint -> isServing(endpoint) != wasServing.contains(podUid(endpoint)))
                        .flatMap(endpoint -> readinessChanged(byUid.get(podUid(endpoint))).stream())
                        .min(Comparator.naturalOrder()));
        return new EndpointSlicePlan(
                plan.create().stream().map(annotated).toList(),
                plan.update().stream().map(annotated).toList(),
                plan.delete());
    }

    private static boolean isServing(Endpoint endpoint) {
        return endpoint.getConditions() != null
                && Boolean.TRUE.equals(endpoint.getConditions().getServing());
    }

    private static String podUid(Endpoint endpoint) {
        return endpoint.getTargetRef() == null
                ? ""
                : String.valueOf(endpoint.getTargetRef().getUid());
    }

    private static Optional<Instant> readinessChanged(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> "Ready".equals(condition.getType()))
                .findFirst()
                .flatMap(condition -> Timestamps.parse(condition.getLastTransitionTime()));
    }

    /** The plan's slices are copies that belong to it. */
    private static EndpointSlice with(EndpointSlice slice, Optional<Instant> time) {
        Map<String, String> annotations =
                new TreeMap<>(Objects.requireNonNullElse(slice.getMetadata().getAnnotations(), Map.of()));
        annotations.compute(NetworkExcerpts.TRIGGER_TIME, (key, before) -> time.map(Timestamps::time)
                .orElse(null));
        slice.getMetadata().setAnnotations(annotations);
        return slice;
    }
}
