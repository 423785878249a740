package org.nakhoda.node.status;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.node.runtime.PodRestartRound;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.spec.RestartRules;

/** The conditions of a pod that its node is responsible for. Others are left as they are. */
final class PodConditions {
    private static final ConditionAccessor<PodCondition> KIND = new ConditionAccessor<>(
            PodCondition::getType,
            PodCondition::getStatus,
            PodCondition::getLastTransitionTime,
            (condition, time) -> new PodConditionBuilder(condition)
                    .withLastTransitionTime(time)
                    .build());
    private static final String COMPLETED = "PodCompleted";

    private final PodStatusInputs facts;
    private final String phase;
    private final List<ContainerStatus> init;
    private final List<ContainerStatus> main;

    PodConditions(PodStatusInputs facts, String phase, List<ContainerStatus> init, List<ContainerStatus> main) {
        this.facts = facts;
        this.phase = phase;
        this.init = init;
        this.main = main;
    }

    List<PodCondition> all() {
        Pod pod = facts.pod();
        List<PodCondition> present = pod.getStatus() == null || pod.getStatus().getConditions() == null
                ? List.of()
                : pod.getStatus().getConditions();
        PodCondition containersReady = containersReady();
        List<PodCondition> result = present;
        boolean sandbox =
                facts.runtime().readySandbox().isPresent() && !facts.addresses().isEmpty();
        result = KIND.with(result, condition(NodeOwnedConditions.SANDBOX_READY, sandbox, null, null));
        result = KIND.with(result, initialized(present));
        result = KIND.with(result, ready(containersReady, present));
        result = KIND.with(result, containersReady);
        result = KIND.with(result, condition(NodeOwnedConditions.SCHEDULED, true, null, null));
        if (RestartRules.mayRestartAll(pod)) {
            result = KIND.with(result, restarting());
        }
        Optional<PodStatusInputs.Failure> eviction = facts.ended().filter(PodStatusInputs.Failure::isDisruption);
        return eviction.isEmpty()
                ? result
                : KIND.with(
                        result,
                        condition(
                                "DisruptionTarget",
                                true,
                                "TerminationByKubelet",
                                eviction.get().message()));
    }

    private PodCondition restarting() {
        if (phase.equals(PodPhaseCalculator.SUCCEEDED) || phase.equals(PodPhaseCalculator.FAILED)) {
            return condition(
                    NodeOwnedConditions.RESTARTING,
                    false,
                    phase.equals(PodPhaseCalculator.FAILED) ? "PodFailed" : COMPLETED,
                    null);
        }
        return new PodRestartRound(facts.pod(), facts.runtime())
                .cause()
                .filter(cause -> !facts.isEnding())
                .map(cause -> condition(
                        NodeOwnedConditions.RESTARTING,
                        true,
                        "RestartAllContainersStarted",
                        "container " + cause.name() + " has exited with " + cause.exitCode()))
                .orElseGet(() -> condition(NodeOwnedConditions.RESTARTING, false, null, null));
    }

    private PodCondition initialized(List<PodCondition> present) {
        List<String> incomplete = new ArrayList<>();
        for (Container container : facts.pod().getSpec().getInitContainers()) {
            boolean done = PodPhaseCalculator.find(init, container.getName())
                    .filter(s -> PodSpecs.isSidecar(container)
                            ? Boolean.TRUE.equals(s.getStarted())
                            : s.getState().getTerminated() != null
                                    && s.getState().getTerminated().getExitCode() == 0)
                    .isPresent();
            if (!done) {
                incomplete.add(container.getName());
            }
        }
        if (phase.equals(PodPhaseCalculator.SUCCEEDED)) {
            return condition(NodeOwnedConditions.INITIALIZED, true, COMPLETED, null);
        }
        boolean mainHasRun = main.stream()
                .anyMatch(s -> s.getState().getRunning() != null || s.getState().getTerminated() != null);
        boolean inAFormerRound = RestartRules.mayRestartAll(facts.pod())
                && KIND.is(present, NodeOwnedConditions.INITIALIZED, ConditionAccessor.TRUE);
        if (incomplete.isEmpty() || inAFormerRound || (mainHasRun && !facts.terminal())) {
            return condition(NodeOwnedConditions.INITIALIZED, true, null, null);
        }
        return condition(
                NodeOwnedConditions.INITIALIZED,
                false,
                "ContainersNotInitialized",
                "containers with incomplete status: [" + String.join(" ", incomplete) + "]");
    }

    private PodCondition containersReady() {
        if (phase.equals(PodPhaseCalculator.SUCCEEDED)) {
            return condition(NodeOwnedConditions.CONTAINERS_READY, false, COMPLETED, null);
        }
        if (phase.equals(PodPhaseCalculator.FAILED)) {
            return condition(NodeOwnedConditions.CONTAINERS_READY, false, "PodFailed", null);
        }
        List<String> unready = new ArrayList<>();
        for (Container container : PodSpecs.sidecars(facts.pod())) {
            PodPhaseCalculator.find(init, container.getName())
                    .filter(s -> !Boolean.TRUE.equals(s.getReady()))
                    .ifPresent(s -> unready.add(s.getName()));
        }
        main.stream().filter(s -> !Boolean.TRUE.equals(s.getReady())).forEach(s -> unready.add(s.getName()));
        return unready.isEmpty()
                ? condition(NodeOwnedConditions.CONTAINERS_READY, true, null, null)
                : condition(
                        NodeOwnedConditions.CONTAINERS_READY,
                        false,
                        "ContainersNotReady",
                        "containers with unready status: [" + String.join(" ", unready) + "]");
    }

    private PodCondition ready(PodCondition containersReady, List<PodCondition> present) {
        if (!"True".equals(containersReady.getStatus())) {
            return new PodConditionBuilder(containersReady)
                    .withType(NodeOwnedConditions.READY)
                    .build();
        }
        List<String> missing = new ArrayList<>();
        if (facts.pod().getSpec().getReadinessGates() != null) {
            facts.pod().getSpec().getReadinessGates().forEach(gate -> {
                if (!KIND.is(present, gate.getConditionType(), ConditionAccessor.TRUE)) {
                    missing.add(gate.getConditionType());
                }
            });
        }
        return missing.isEmpty()
                ? condition(NodeOwnedConditions.READY, true, null, null)
                : condition(
                        NodeOwnedConditions.READY,
                        false,
                        "ReadinessGatesNotReady",
                        "the status of pod readiness gates is not \"True\", but: " + String.join(", ", missing));
    }

    private PodCondition condition(String type, boolean status, String reason, String message) {
        return new PodConditionBuilder()
                .withType(type)
                .withStatus(status ? ConditionAccessor.TRUE : ConditionAccessor.FALSE)
                .withReason(reason)
                .withMessage(message)
                .withLastTransitionTime(Timestamps.time(facts.now()))
                .withObservedGeneration(facts.pod().getMetadata().getGeneration())
                .build();
    }
}
