package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.RuntimeSandbox;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.NodeOwnedConditions;
import org.nakhoda.node.status.PodStatusGenerator;
import org.nakhoda.node.status.PodStatusInputs;

/** Computes and publishes a pod's status while it runs and while it terminates. */
final class PodStatusReporter {
    private final PodWorkerContext services;

    PodStatusReporter(PodWorkerContext services) {
        this.services = services;
    }

    /** Of a pod that is not at its end. */
    void publish(PodWorkerState state, Pod pod, PodRuntimeState runtime) {
        PodStatus status = status(state, pod, runtime, false);
        services.statuses().publish(pod, status, false);
        if (state.pendingSince.isPresent() && "Running".equals(status.getPhase())) {
            services.activity().ended(OperationMetrics.Kind.POD_START, "", state.pendingSince.getAsLong());
            state.pendingSince = OptionalLong.empty();
        }
    }

    PodStatus status(PodWorkerState state, Pod pod, PodRuntimeState runtime, boolean terminal) {
        PodStatusInputs facts = facts(state, pod, runtime, terminal);
        PodStatus status = PodStatusGenerator.of(facts);
        state.resize.report(pod, runtime, status, facts.now());
        services.equipment().report(pod, status);
        return status;
    }

    PodStatusInputs facts(PodWorkerState state, Pod pod, PodRuntimeState runtime, boolean terminal) {
        return new PodStatusInputs(
                withLastStatus(pod),
                runtime,
                services.probes(),
                services.node().addresses(),
                addresses(pod, runtime),
                state.waiting,
                state.failure,
                terminal,
                services.node().runtimeName(),
                state::message,
                services.clock().instant());
    }

    /** The status computed last is newer than the one that the API shows, but the API may have conditions of others. */
    private Pod withLastStatus(Pod pod) {
        return services.statuses()
                .last(pod.getMetadata().getUid())
                .map(last -> withOwnStatus(pod, last))
                .orElse(pod);
    }

    List<String> addresses(Pod pod, PodRuntimeState runtime) {
        if (PodSpecs.hostNetwork(pod)) {
            return runtime.readySandbox().isPresent() ? services.node().addresses() : List.of();
        }
        return runtime.readySandbox().map(RuntimeSandbox::addresses).orElse(List.of());
    }

    /** The pod with this node's status, and with the conditions that others have added in the API. */
    private static Pod withOwnStatus(Pod pod, PodStatus own) {
        List<PodCondition> conditions = new ArrayList<>();
        if (pod.getStatus() != null && pod.getStatus().getConditions() != null) {
            pod.getStatus().getConditions().stream()
                    .filter(condition -> !NodeOwnedConditions.ALL.contains(condition.getType()))
                    .forEach(conditions::add);
        }
        own.getConditions().stream()
                .filter(condition -> NodeOwnedConditions.ALL.contains(condition.getType()))
                .forEach(conditions::add);
        return new PodBuilder(pod)
                .withStatus(new PodStatusBuilder(own).withConditions(conditions).build())
                .build();
    }
}
