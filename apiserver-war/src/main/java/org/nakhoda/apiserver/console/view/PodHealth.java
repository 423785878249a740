package org.nakhoda.apiserver.console.view;

import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A pod's health. */
final class PodHealth {
    /** Any other reason to wait is a fault. */
    private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

    private PodHealth() {}

    static boolean finished(JsonNode pod) {
        String phase = JsonTreeAccessors.text(pod, "status", "phase");
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    static HealthStatus of(JsonNode pod) {
        JsonNode status = pod.path("status");
        StatusConditions stated = StatusConditions.in(pod);
        String phase = JsonTreeAccessors.text(status, "phase");
        String unready = JsonTreeAccessors.text(stated.get("Ready"), "lastTransitionTime");
        if (phase.equals("Succeeded")) {
            return new HealthStatus(HealthState.IDLE, "Completed");
        }
        if (phase.equals("Failed") || phase.equals("Unknown")) {
            HealthStatus whole = HealthStatus.by(HealthState.FAILING, status, phase);
            return (status.has("reason") ? whole : fault(pod).orElse(whole)).dated(unready);
        }
        if (stated.isFalse("PodScheduled")) {
            HealthStatus waiting = stated.verdict(HealthState.FAILING, "PodScheduled");
            return waiting.reason().equals("SchedulingGated")
                    ? stated.verdict(HealthState.BUSY, "PodScheduled")
                    : waiting;
        }
        if (stated.isTrue("Ready")) {
            return HealthStatus.OK;
        }
        return fault(pod).orElseGet(() -> onItsWay(pod, phase, stated)).dated(unready);
    }

    private static Optional<HealthStatus> fault(JsonNode pod) {
        JsonNode status = pod.path("status");
        return faultAmong(status.path("initContainerStatuses"))
                .map(fault -> fault.called("Init:" + fault.reason()))
                .or(() -> faultAmong(status.path("containerStatuses")));
    }

    private static Optional<HealthStatus> faultAmong(JsonNode containers) {
        for (ObjectNode container : JsonTreeAccessors.objects(containers)) {
            JsonNode state = container.path("state");
            if (!STARTING.contains(JsonTreeAccessors.text(state, "waiting", "reason"))) {
                return Optional.of(HealthStatus.by(HealthState.FAILING, state.path("waiting"), ""));
            }
            // one that has crashed is not well again before it is ready
            boolean trying = state.has("running") && !JsonTreeAccessors.flag(container, "ready");
            JsonNode end = (trying ? container.path("lastState") : state).path("terminated");
            long code = JsonTreeAccessors.number(end, "exitCode", 0);
            if (code != 0) {
                String reason = JsonTreeAccessors.text(end, "reason");
                return Optional.of(new HealthStatus(
                        HealthState.FAILING,
                        reason.isEmpty() ? "Error" : reason,
                        "container " + JsonTreeAccessors.text(container, "name") + " terminated with exit code " + code,
                        ""));
            }
        }
        return Optional.empty();
    }

    private static HealthStatus onItsWay(JsonNode pod, String phase, StatusConditions stated) {
        JsonNode containers = pod.path("status").path("containerStatuses");
        if (!phase.equals("Running")) {
            if (stated.isFalse("Initialized")) {
                return new HealthStatus(HealthState.BUSY, "Initializing");
            }
            return new HealthStatus(HealthState.BUSY, containers.isEmpty() ? "Pending" : "ContainerCreating");
        }
        long ready = containers
                .valueStream()
                .filter(one -> JsonTreeAccessors.flag(one, "ready"))
                .count();
        int all = pod.path("spec").path("containers").size();
        return ready < all ? HealthStatus.partlyReady(ready, all) : stated.verdict(HealthState.BUSY, "Ready");
    }
}
