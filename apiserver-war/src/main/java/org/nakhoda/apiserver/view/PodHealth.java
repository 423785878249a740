package org.nakhoda.apiserver.view;

import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A pod's health. */
final class PodHealth {
    /** Any other reason to wait is a fault. */
    private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

    private PodHealth() {}

    static boolean finished(JsonNode pod) {
        String phase = JsonTree.text(pod, "status", "phase");
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    static Verdict of(JsonNode pod) {
        JsonNode status = pod.path("status");
        Stated stated = Stated.in(pod);
        String phase = JsonTree.text(status, "phase");
        String unready = JsonTree.text(stated.get("Ready"), "lastTransitionTime");
        if (phase.equals("Succeeded")) {
            return new Verdict(Health.IDLE, "Completed");
        }
        if (phase.equals("Failed") || phase.equals("Unknown")) {
            Verdict whole = Verdict.by(Health.FAILING, status, phase);
            return (status.has("reason") ? whole : fault(pod).orElse(whole)).dated(unready);
        }
        if (stated.isFalse("PodScheduled")) {
            Verdict waiting = stated.verdict(Health.FAILING, "PodScheduled");
            return waiting.reason().equals("SchedulingGated") ? stated.verdict(Health.BUSY, "PodScheduled") : waiting;
        }
        if (stated.isTrue("Ready")) {
            return Verdict.OK;
        }
        return fault(pod).orElseGet(() -> onItsWay(pod, phase, stated)).dated(unready);
    }

    private static Optional<Verdict> fault(JsonNode pod) {
        JsonNode status = pod.path("status");
        return faultAmong(status.path("initContainerStatuses"))
                .map(fault -> fault.called("Init:" + fault.reason()))
                .or(() -> faultAmong(status.path("containerStatuses")));
    }

    private static Optional<Verdict> faultAmong(JsonNode containers) {
        for (ObjectNode container : JsonTree.objects(containers)) {
            JsonNode state = container.path("state");
            if (!STARTING.contains(JsonTree.text(state, "waiting", "reason"))) {
                return Optional.of(Verdict.by(Health.FAILING, state.path("waiting"), ""));
            }
            // one that has crashed is not well again before it is ready
            boolean trying = state.has("running") && !JsonTree.flag(container, "ready");
            JsonNode end = (trying ? container.path("lastState") : state).path("terminated");
            long code = JsonTree.number(end, "exitCode", 0);
            if (code != 0) {
                String reason = JsonTree.text(end, "reason");
                return Optional.of(new Verdict(
                        Health.FAILING,
                        reason.isEmpty() ? "Error" : reason,
                        "container " + JsonTree.text(container, "name") + " ended with exit code " + code,
                        ""));
            }
        }
        return Optional.empty();
    }

    private static Verdict onItsWay(JsonNode pod, String phase, Stated stated) {
        JsonNode containers = pod.path("status").path("containerStatuses");
        if (!phase.equals("Running")) {
            if (stated.isFalse("Initialized")) {
                return new Verdict(Health.BUSY, "Initializing");
            }
            return new Verdict(Health.BUSY, containers.isEmpty() ? "Pending" : "ContainerCreating");
        }
        long ready = containers
                .valueStream()
                .filter(one -> JsonTree.flag(one, "ready"))
                .count();
        int all = pod.path("spec").path("containers").size();
        return ready < all ? Verdict.partlyReady(ready, all) : stated.verdict(Health.BUSY, "Ready");
    }
}
