package org.nakhoda.api.core;

import java.time.Duration;
import java.time.Instant;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.HumanDuration;
import org.nakhoda.api.catalogue.JsonTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get pods}. */
final class PodColumns {
    private PodColumns() {}

    static Column[] columns() {
        return new Column[] {
            Columns.NAME,
            Columns.text("Ready", "Ready containers out of all long-running ones", pod -> {
                PodSummary summary = PodSummary.of(pod);
                return summary.ready() + "/" + summary.total();
            }),
            Columns.text("Status", "Phase, or why the pod is not running", pod -> PodSummary.of(pod)
                    .reason()),
            Columns.timed("Restarts", "Number of container restarts, and time since the last", PodColumns::restarts),
            Columns.AGE,
            Columns.wide("IP", "Address of the pod", PodColumns::ip),
            Columns.wide(
                    "Node", "Node that runs the pod", pod -> Columns.orNone(JsonTree.text(pod, "spec", "nodeName"))),
            Columns.wide(
                    "Nominated Node",
                    "Node for which the pod is nominated by preemption",
                    pod -> Columns.orNone(JsonTree.text(pod, "status", "nominatedNodeName"))),
            Columns.wide("Readiness Gates", "Satisfied readiness gates out of all", PodColumns::gates)
        };
    }

    private static String restarts(ObjectNode pod, Instant now) {
        PodSummary summary = PodSummary.of(pod);
        if (summary.restarts() == 0 || summary.lastRestart() == null) {
            return Long.toString(summary.restarts());
        }
        return summary.restarts() + " (" + HumanDuration.of(Duration.between(summary.lastRestart(), now)) + " ago)";
    }

    private static String ip(ObjectNode pod) {
        JsonNode status = pod.path("status");
        String first = JsonTree.text(status.path("podIPs").path(0), "ip");
        return Columns.orNone(first.isEmpty() ? JsonTree.text(status, "podIP") : first);
    }

    private static String gates(ObjectNode pod) {
        JsonNode gates = pod.path("spec").path("readinessGates");
        if (JsonTree.isEmpty(gates)) {
            return Columns.NONE;
        }
        int open = 0;
        for (ObjectNode gate : JsonTree.objects(gates)) {
            if (PodSummary.conditionTrue(pod, JsonTree.text(gate, "conditionType"))) {
                open++;
            }
        }
        return open + "/" + gates.size();
    }
}
