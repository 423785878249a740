package org.nakhoda.dist.why;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import tools.jackson.databind.JsonNode;

/** Why a pod waits or is on its node, in sentences. */
final class WhyText {
    /** What is said of one node, and of several, by the plugin that refused them. */
    private static final Map<String, List<String>> STATES = Map.ofEntries(
            Map.entry("NodeResourcesFit", List.of("has insufficient resources", "have insufficient resources")),
            Map.entry("NodeUnschedulable", List.of("is cordoned", "are cordoned")),
            Map.entry("TaintToleration", List.of("has an untolerated taint", "have untolerated taints")),
            Map.entry(
                    "NodeAffinity",
                    List.of(
                            "does not match the pod's node affinity or selector",
                            "do not match the pod's node affinity or selector")),
            Map.entry("NodePorts", List.of("has a host port conflict", "have host port conflicts")),
            Map.entry(
                    "PodTopologySpread",
                    List.of(
                            "would violate the topology spread constraints",
                            "would violate the topology spread constraints")),
            Map.entry(
                    "InterPodAffinity",
                    List.of(
                            "does not satisfy pod affinity or anti-affinity",
                            "do not satisfy pod affinity or anti-affinity")),
            Map.entry("VolumeBinding", List.of("cannot bind the pod's volumes", "cannot bind the pod's volumes")),
            Map.entry(
                    "VolumeZone",
                    List.of("is not in the zone of the pod's volumes", "are not in the zone of the pod's volumes")),
            Map.entry("VolumeRestrictions", List.of("would have a volume conflict", "would have a volume conflict")),
            Map.entry("NodeVolumeLimits", List.of("has reached its volume limit", "have reached their volume limit")),
            Map.entry(
                    "DynamicResources",
                    List.of("cannot allocate the pod's devices", "cannot allocate the pod's devices")),
            Map.entry("NodeDeclaredFeatures", List.of("lacks a required feature", "lack a required feature")));

    private final StringBuilder text = new StringBuilder();
    private final boolean everyNode;

    /** @param scheduling its subresource */
    WhyText(JsonNode pod, JsonNode scheduling, boolean everyNode) {
        this.everyNode = everyNode;
        String name = JsonTreeAccessors.text(pod, "metadata", "namespace") + "/"
                + JsonTreeAccessors.text(pod, "metadata", "name");
        String node = JsonTreeAccessors.text(pod, "spec", "nodeName");
        JsonNode decision = scheduling.path("decisions").path(0);
        if (node.isEmpty()) {
            pending(name, pod, decision);
        } else if (node.equals(JsonTreeAccessors.text(decision, "node"))) {
            placed(name, node, decision);
        } else {
            line(
                    "%s is on %s. No scheduling decision is recorded: the pod set spec.nodeName, another"
                            + " scheduler",
                    name, node);
            line("placed it, or the decision predates the current leader or is no longer kept.");
        }
    }

    private void pending(String name, JsonNode pod, JsonNode decision) {
        JsonNode gates = pod.path("spec").path("schedulingGates");
        if (!gates.isEmpty()) {
            line(
                    "%s is not scheduled until its scheduling gates are removed: %s.",
                    name, ColumnFactories.each(gates, "name"));
        } else if (decision.isMissingNode()) {
            line(
                    "%s is pending, and no scheduling decision is recorded. Its scheduler is %s.",
                    name, JsonTreeAccessors.text(pod, "spec", "schedulerName"));
            pod.path("status")
                    .path("conditions")
                    .valueStream()
                    .filter(condition ->
                            JsonTreeAccessors.text(condition, "type").equals("PodScheduled")
                                    && condition.has("message"))
                    .forEach(condition ->
                            line("Last PodScheduled message: %s", JsonTreeAccessors.text(condition, "message")));
        } else if (decision.path("refusals").isEmpty()) {
            line("%s is pending: %s.", name, JsonTreeAccessors.text(decision, "message"));
            queue(decision.path("queue"));
        } else {
            line("%s is pending: no node fit at %s.", name, time(decision, "time"));
            refusals(decision);
            if (decision.has("nominatedNode")) {
                String victims =
                        decision.has("victims") ? ": preempting " + joined(decision.path("victims"), ", ") : "";
                line("It is nominated for %s%s.", JsonTreeAccessors.text(decision, "nominatedNode"), victims);
            }
            queue(decision.path("queue"));
        }
    }

    private void refusals(JsonNode decision) {
        for (JsonNode refusal : decision.path("refusals")) {
            long count = JsonTreeAccessors.number(refusal, "count", 0);
            List<String> state = STATES.get(JsonTreeAccessors.text(refusal, "plugin"));
            String said = state == null
                    ? "rejected the pod: " + joined(refusal.path("reasons"), ", ")
                    : state.get(count == 1 ? 0 : 1);
            JsonNode nearest = refusal.path("nodes").path(0);
            String which = count == 1 ? "" : "the closest match is ";
            if (everyNode) {
                line("  %s %s (%s)", nodes(count), said, JsonTreeAccessors.text(refusal, "plugin"));
                refusal.path("nodes")
                        .forEach(one -> line(
                                "    %s: %s",
                                JsonTreeAccessors.text(one, "name"), JsonTreeAccessors.text(one, "remedy")));
            } else {
                line(
                        "  %s %s; %s%s: %s",
                        nodes(count),
                        said,
                        which,
                        JsonTreeAccessors.text(nearest, "name"),
                        JsonTreeAccessors.text(nearest, "remedy"));
            }
        }
    }

    private void queue(JsonNode queue) {
        if (queue.isMissingNode()) {
            line("Scheduling is retried after a backoff.");
            return;
        }
        line(
                "Scheduling is retried when %s, and at %s at the latest.",
                joined(queue.path("wakesOn"), ", or "), time(queue, "notAfter"));
        line(
                "Attempts: %d. Pods ready in the queue: %d%s. Unschedulable pods: %d.",
                JsonTreeAccessors.number(queue, "attempts", 0),
                JsonTreeAccessors.number(queue, "ready", 0),
                queue.path("next").isEmpty() ? "" : ", next " + joined(queue.path("next"), ", "),
                JsonTreeAccessors.number(queue, "waiting", 0));
    }

    private void placed(String name, String node, JsonNode decision) {
        long feasible = JsonTreeAccessors.number(decision, "feasible", 0);
        line(
                "%s was scheduled to %s at %s: %s",
                name,
                node,
                time(decision, "time"),
                feasible == 1
                        ? "the only feasible node found among " + nodes(JsonTreeAccessors.number(decision, "nodes", 0))
                                + "."
                        : "the best of " + feasible + " feasible nodes found among "
                                + nodes(JsonTreeAccessors.number(decision, "nodes", 0)) + ".");
        JsonNode candidates = decision.path("candidates");
        if (candidates.size() > 1) {
            row("", candidates, one -> JsonTreeAccessors.text(one, "node"));
            for (String plugin : candidates.path(0).path("scores").propertyNames()) {
                row(plugin, candidates, one -> Long.toString(JsonTreeAccessors.number(one.path("scores"), plugin, 0)));
            }
            row("sum", candidates, one -> Long.toString(JsonTreeAccessors.number(one, "total", 0)));
            if (candidates.path(0).path("total").equals(candidates.path(1).path("total"))) {
                line("Ties go to the node with the fewest pods, then to the first by name.");
            }
        }
        refusals(decision);
    }

    private void row(String title, JsonNode candidates, Function<JsonNode, String> cell) {
        line(
                "  %-32s%s",
                title,
                candidates
                        .valueStream()
                        .map(one -> " "
                                        .repeat(Math.max(
                                                1,
                                                2
                                                        + Math.max(
                                                                4,
                                                                JsonTreeAccessors.text(one, "node")
                                                                        .length())
                                                        - cell.apply(one).length()))
                                + cell.apply(one))
                        .collect(Collectors.joining()));
    }

    private static String nodes(long count) {
        return count + (count == 1 ? " node" : " nodes");
    }

    private static String joined(JsonNode texts, String between) {
        return texts.valueStream().map(one -> one.asString("")).collect(Collectors.joining(between));
    }

    private static String time(JsonNode parent, String field) {
        return JsonTreeAccessors.text(parent, field).replaceFirst("\\.\\d+", "");
    }

    private void line(String pattern, Object... values) {
        text.append(ControlCharacterSanitizer.line(String.format(Locale.ROOT, pattern, values)))
                .append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
