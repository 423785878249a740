package org.nakhoda.api.core;

import java.time.Duration;
import java.time.Instant;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.HumanDuration;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get pods}. */
final class PodColumns {
    private PodColumns() {}

    static Column[] columns() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text("Ready", "Ready containers out of all long-running ones", pod -> {
                PodStatusSummary summary = PodStatusSummary.of(pod);
                return summary.ready() + "/" + summary.total();
            }),
            ColumnFactories.text("Status", "Phase, or why the pod is not running", pod -> PodStatusSummary.of(pod)
                    .reason()),
            ColumnFactories.timed(
                    "Restarts", "Number of container restarts, and time since the last", PodColumns::restarts),
            ColumnFactories.AGE,
            ColumnFactories.wide("IP", "Address of the pod", PodColumns::ip),
            ColumnFactories.wide(
                    "Node",
                    "Node that runs the pod",
                    pod -> ColumnFactories.orNone(JsonTreeAccessors.text(pod, "spec", "nodeName"))),
            ColumnFactories.wide(
                    "Nominated Node",
                    "Node for which the pod is nominated by preemption",
                    pod -> ColumnFactories.orNone(JsonTreeAccessors.text(pod, "status", "nominatedNodeName"))),
            ColumnFactories.wide("Readiness Gates", "Satisfied readiness gates out of all", PodColumns::gates)
        };
    }

    private static String restarts(ObjectNode pod, Instant now) {
        PodStatusSummary summary = PodStatusSummary.of(pod);
        if (summary.restarts() == 0 || summary.lastRestart() == null) {
            return Long.toString(summary.restarts());
        }
        return summary.restarts() + " (" + HumanDuration.of(Duration.between(summary.lastRestart(), now)) + " ago)";
    }

    private static String ip(ObjectNode pod) {
        JsonNode status = pod.path("status");
        String first = JsonTreeAccessors.text(status.path("podIPs").path(0), "ip");
        return ColumnFactories.orNone(first.isEmpty() ? JsonTreeAccessors.text(status, "podIP") : first);
    }

    private static String gates(ObjectNode pod) {
        JsonNode gates = pod.path("spec").path("readinessGates");
        if (JsonTreeAccessors.isEmpty(gates)) {
            return ColumnFactories.NONE;
        }
        int open = 0;
        for (ObjectNode gate : JsonTreeAccessors.objects(gates)) {
            if (PodStatusSummary.conditionTrue(pod, JsonTreeAccessors.text(gate, "conditionType"))) {
                open++;
            }
        }
        return open + "/" + gates.size();
    }
}
