package org.nakhoda.api.scheduling;

import static org.nakhoda.api.schema.HandWrittenSchema.integer;
import static org.nakhoda.api.schema.HandWrittenSchema.list;
import static org.nakhoda.api.schema.HandWrittenSchema.object;
import static org.nakhoda.api.schema.HandWrittenSchema.text;
import static org.nakhoda.api.schema.HandWrittenSchema.time;

import java.util.LinkedHashMap;
import java.util.Map;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.schema.HandWrittenSchema;
import org.nakhoda.api.schema.Schema;

/** Why a pod waits, or is on its node: the body of pods/scheduling. */
public final class PodSchedulingKind {
    public static final String API_VERSION = MasterKind.GROUP + "/v1";
    public static final String KIND = "PodScheduling";
    public static final String SUBRESOURCE = "scheduling";

    private PodSchedulingKind() {}

    public static ResourceType declare() {
        return ResourceType.of(MasterKind.GROUP, "v1", KIND)
                .plural("podschedulings")
                .subresourceOnly()
                .schema(HandWrittenSchema.kind(
                        "org.nakhoda.v1." + KIND,
                        "The scheduler's most recent decisions about a pod. The leader keeps them in memory only.",
                        Map.of("decisions", list("The newest first. An update adds to them.", decision()))))
                .build();
    }

    private static Schema decision() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("time", time("When it was made."));
        fields.put("scheduler", text("The name of the profile that made it."));
        fields.put("node", text("The node that was selected."));
        fields.put("message", text("Why no node was selected."));
        fields.put("nodes", integer("How many nodes the cluster had."));
        fields.put("feasible", integer("The number of feasible nodes found; the search stops when there are enough."));
        fields.put("candidates", list("The highest-scoring feasible nodes, best first.", candidate()));
        fields.put("refusals", list("The nodes that were evaluated and rejected, by reason.", refusal()));
        fields.put("nominatedNode", text("The node for which preemption nominated the pod."));
        fields.put("victims", list("The pods that are preempted.", text("")));
        fields.put("queue", queue());
        return object("One scheduling attempt.", fields);
    }

    private static Schema candidate() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("node", text("Its name."));
        fields.put("total", integer("The sum of its scores."));
        fields.put("scores", HandWrittenSchema.map("Each plugin's score, times the plugin's weight.", integer("")));
        return object("A feasible node.", fields);
    }

    private static Schema refusal() {
        Map<String, Schema> node = new LinkedHashMap<>();
        node.put("name", text("Its name."));
        node.put("remedy", text("What would have to change."));
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("plugin", text("The first plugin that rejected the nodes."));
        fields.put("reasons", list("The reasons, as Kubernetes reports them.", text("")));
        fields.put("count", integer("The number of nodes."));
        fields.put("nodes", list("The nodes that come closest to fitting.", object("A rejected node.", node)));
        return object("Nodes that were rejected for the same reasons.", fields);
    }

    private static Schema queue() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("attempts", integer("The number of failed scheduling attempts."));
        fields.put("ready", integer("The number of pods in the active queue."));
        fields.put("next", list("The first pods in the active queue.", text("")));
        fields.put("waiting", integer("The number of other unschedulable pods."));
        fields.put("wakesOn", list("The cluster events that trigger a retry.", text("")));
        fields.put(
                "notBefore",
                time("The end of the backoff. Until then the pod is retried only while no other pod is ready."));
        fields.put("notAfter", time("The time at which the pod is retried even if nothing has changed."));
        return object("The state of the scheduling queue after the attempt.", fields);
    }
}
