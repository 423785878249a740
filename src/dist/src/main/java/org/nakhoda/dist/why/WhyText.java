package org.nakhoda.dist.why;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
import org.nakhoda.api.text.Printable;
import tools.jackson.databind.JsonNode;

/** Why a pod waits or is on its node, in sentences. */
final class WhyText {
    /** What is said of one node, and of several, by the plugin that refused them. */
    private static final Map<String, List<String>> STATES = Map.ofEntries(
            Map.entry("NodeResourcesFit", List.of("is full", "are full")),
            Map.entry("NodeUnschedulable", List.of("is closed", "are closed")),
            Map.entry("TaintToleration", List.of("has a taint", "have taints")),
            Map.entry("NodeAffinity", List.of("is not what the pod selects", "are not what the pod selects")),
            Map.entry("NodePorts", List.of("has its port taken", "have their port taken")),
            Map.entry("PodTopologySpread", List.of("would not spread it", "would not spread it")),
            Map.entry("InterPodAffinity", List.of("has the wrong neighbours", "have the wrong neighbours")),
            Map.entry("VolumeBinding", List.of("cannot have its volumes", "cannot have its volumes")),
            Map.entry("VolumeZone", List.of("is not where its volumes are", "are not where its volumes are")),
            Map.entry("VolumeRestrictions", List.of("cannot share its volume", "cannot share its volume")),
            Map.entry("NodeVolumeLimits", List.of("takes no more volumes", "take no more volumes")),
            Map.entry("DynamicResources", List.of("cannot have its devices", "cannot have its devices")),
            Map.entry("NodeDeclaredFeatures", List.of("lacks a feature", "lack a feature")));

    private final StringBuilder text = new StringBuilder();
    private final boolean everyNode;

    /** @param scheduling its subresource */
    WhyText(JsonNode pod, JsonNode scheduling, boolean everyNode) {
        this.everyNode = everyNode;
        String name = JsonTree.text(pod, "metadata", "namespace") + "/" + JsonTree.text(pod, "metadata", "name");
        String node = JsonTree.text(pod, "spec", "nodeName");
        JsonNode decision = scheduling.path("decisions").path(0);
        if (node.isEmpty()) {
            pending(name, pod, decision);
        } else if (node.equals(JsonTree.text(decision, "node"))) {
            placed(name, node, decision);
        } else {
            line(
                    "%s is on %s. No decision about that is known: the pod has named the node itself, another scheduler",
                    name, node);
            line("has chosen it, or it was before the present leader's time or too many pods ago.");
        }
    }

    private void pending(String name, JsonNode pod, JsonNode decision) {
        JsonNode gates = pod.path("spec").path("schedulingGates");
        if (!gates.isEmpty()) {
            line("%s is not tried before its scheduling gates are lifted: %s.", name, Columns.each(gates, "name"));
        } else if (decision.isMissingNode()) {
            line(
                    "%s waits, and no decision about it is known. It is for the scheduler %s.",
                    name, JsonTree.text(pod, "spec", "schedulerName"));
            pod.path("status")
                    .path("conditions")
                    .valueStream()
                    .filter(condition ->
                            JsonTree.text(condition, "type").equals("PodScheduled") && condition.has("message"))
                    .forEach(condition -> line("It was last told: %s", JsonTree.text(condition, "message")));
        } else if (decision.path("refusals").isEmpty()) {
            line("%s waits: %s.", name, JsonTree.text(decision, "message"));
            queue(decision.path("queue"));
        } else {
            line("%s waits: at %s it fitted on no node.", name, time(decision, "time"));
            refusals(decision);
            if (decision.has("nominatedNode")) {
                String victims =
                        decision.has("victims") ? ": preempted are " + joined(decision.path("victims"), ", ") : "";
                line("Room is being made for it on %s%s.", JsonTree.text(decision, "nominatedNode"), victims);
            }
            queue(decision.path("queue"));
        }
    }

    private void refusals(JsonNode decision) {
        for (JsonNode refusal : decision.path("refusals")) {
            long count = JsonTree.number(refusal, "count", 0);
            List<String> state = STATES.get(JsonTree.text(refusal, "plugin"));
            String said =
                    state == null ? "refused: " + joined(refusal.path("reasons"), ", ") : state.get(count == 1 ? 0 : 1);
            JsonNode nearest = refusal.path("nodes").path(0);
            String which = count == 1 ? "" : "the nearest is ";
            if (everyNode) {
                line("  %s %s (%s)", nodes(count), said, JsonTree.text(refusal, "plugin"));
                refusal.path("nodes")
                        .forEach(one -> line("    %s: %s", JsonTree.text(one, "name"), JsonTree.text(one, "remedy")));
            } else {
                line(
                        "  %s %s; %s%s: %s",
                        nodes(count), said, which, JsonTree.text(nearest, "name"), JsonTree.text(nearest, "remedy"));
            }
        }
    }

    private void queue(JsonNode queue) {
        if (queue.isMissingNode()) {
            line("It is tried again after a pause.");
            return;
        }
        line(
                "It is tried again when %s; at %s in any case.",
                joined(queue.path("wakesOn"), ", or "), time(queue, "notAfter"));
        line(
                "That was attempt %d. Behind it in the queue: %d%s. Refused like it: %d.",
                JsonTree.number(queue, "attempts", 0),
                JsonTree.number(queue, "ready", 0),
                queue.path("next").isEmpty() ? "" : ", first " + joined(queue.path("next"), ", "),
                JsonTree.number(queue, "waiting", 0));
    }

    private void placed(String name, String node, JsonNode decision) {
        long feasible = JsonTree.number(decision, "feasible", 0);
        line(
                "%s is on %s since %s: %s",
                name,
                node,
                time(decision, "time"),
                feasible == 1
                        ? "the only one of " + nodes(JsonTree.number(decision, "nodes", 0)) + " that was found to fit."
                        : "the best of " + feasible + " that were found to fit, among "
                                + nodes(JsonTree.number(decision, "nodes", 0)) + ".");
        JsonNode candidates = decision.path("candidates");
        if (candidates.size() > 1) {
            row("", candidates, one -> JsonTree.text(one, "node"));
            for (String plugin : candidates.path(0).path("scores").propertyNames()) {
                row(plugin, candidates, one -> Long.toString(JsonTree.number(one.path("scores"), plugin, 0)));
            }
            row("sum", candidates, one -> Long.toString(JsonTree.number(one, "total", 0)));
            if (candidates.path(0).path("total").equals(candidates.path(1).path("total"))) {
                line("Of equals it has the fewest pods, or the first name.");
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
                                                                JsonTree.text(one, "node")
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
        return JsonTree.text(parent, field).replaceFirst("\\.\\d+", "");
    }

    private void line(String pattern, Object... values) {
        text.append(Printable.line(String.format(Locale.ROOT, pattern, values))).append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
