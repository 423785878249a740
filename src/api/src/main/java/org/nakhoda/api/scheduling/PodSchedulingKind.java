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
                        "The scheduler's last decisions about a pod. The leading master keeps them in memory only.",
                        Map.of("decisions", list("The newest first. An update adds to them.", decision()))))
                .build();
    }

    private static Schema decision() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("time", time("When it was made."));
        fields.put("scheduler", text("The name of the profile that made it."));
        fields.put("node", text("The node that the pod got."));
        fields.put("message", text("Why it got none."));
        fields.put("nodes", integer("How many nodes the cluster had."));
        fields.put(
                "feasible",
                integer("How many were found that the pod fits on; the search ends when there are enough."));
        fields.put("candidates", list("The best of those, best first.", candidate()));
        fields.put("refusals", list("The nodes that were looked at and refused, by reason.", refusal()));
        fields.put("nominatedNode", text("Where room is being made for the pod."));
        fields.put("victims", list("The pods that are deleted for that.", text("")));
        fields.put("queue", queue());
        return object("One attempt to place the pod.", fields);
    }

    private static Schema candidate() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("node", text("Its name."));
        fields.put("total", integer("The sum of its scores."));
        fields.put("scores", HandWrittenSchema.map("Each plugin's score, times the plugin's weight.", integer("")));
        return object("A node that the pod fits on.", fields);
    }

    private static Schema refusal() {
        Map<String, Schema> node = new LinkedHashMap<>();
        node.put("name", text("Its name."));
        node.put("remedy", text("What would have to change."));
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("plugin", text("The first that refused them."));
        fields.put("reasons", list("In Kubernetes' words.", text("")));
        fields.put("count", integer("How many they are."));
        fields.put("nodes", list("Those that come nearest to fitting.", object("One of them.", node)));
        return object("Nodes that were refused for the same reasons.", fields);
    }

    private static Schema queue() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("attempts", integer("How often no node was found for the pod."));
        fields.put("ready", integer("How many pods were about to be tried."));
        fields.put("next", list("The first of those.", text("")));
        fields.put("waiting", integer("How many others had been refused, too."));
        fields.put("wakesOn", list("The changes at which the pod is tried again.", text("")));
        fields.put("notBefore", time("Until then it is tried only while no other pod is ready."));
        fields.put("notAfter", time("Then it is tried even if nothing has changed."));
        return object("Where the pod stood in the queue afterwards.", fields);
    }
}
