package org.nakhoda.api.scheduling;

import static org.nakhoda.api.schema.HandWrittenSchema.integer;
import static org.nakhoda.api.schema.HandWrittenSchema.list;
import static org.nakhoda.api.schema.HandWrittenSchema.object;
import static org.nakhoda.api.schema.HandWrittenSchema.text;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.schema.HandWrittenSchema;
import org.nakhoda.api.schema.Schema;

/** A question to the scheduler about a cluster that does not exist. It answers in the status, and changes nothing else. */
public final class WhatIfKind {
    public static final String PLURAL = "whatifs";
    public static final String PATH = "/apis/" + MasterKind.GROUP + "/v1/" + PLURAL;
    public static final String ANSWERED = "Answered";
    public static final String FAILED = "Failed";

    private WhatIfKind() {}

    public static ResourceType declare() {
        return ResourceType.of(MasterKind.GROUP, "v1", "WhatIf")
                .plural(PLURAL)
                .clusterScoped()
                .subresources("status")
                .schema(HandWrittenSchema.kind(
                        "org.nakhoda.v1.WhatIf",
                        "What would become of the pods after a change. The scheduler answers once, and deletes it after ten minutes.",
                        new TreeMap<>(Map.of("spec", spec(), "status", status()))))
                .strategy(new WhatIfStrategy())
                .columns(
                        Columns.NAME,
                        Columns.text(
                                "Phase",
                                "Answered or Failed",
                                one -> Columns.orNone(JsonTree.text(one, "status", "phase"))),
                        Columns.number(
                                "Waits",
                                "How many pods would find no node",
                                one -> JsonTree.number(one.path("status"), "waits", 0)),
                        Columns.AGE)
                .build();
    }

    private static Schema spec() {
        Map<String, Schema> scale = new LinkedHashMap<>();
        scale.put("kind", text("Deployment, ReplicaSet or StatefulSet."));
        scale.put("namespace", text("Its namespace."));
        scale.put("name", text("Its name."));
        scale.put("replicas", integer("How many pods it would have."));
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("drain", text("A node that would be drained."));
        fields.put("addNodeLike", text("A node of which there would be one more."));
        fields.put("removeZone", text("A zone whose nodes would be lost."));
        fields.put("scale", object("A workload that would have another size.", scale));
        return object("The change: exactly one of these.", fields);
    }

    private static Schema status() {
        Map<String, Schema> pod = new LinkedHashMap<>();
        pod.put("fate", text("waits, evicted, moves or starts."));
        pod.put("namespace", text("Its namespace."));
        pod.put("name", text("Its name, or that of the pod which it would replace."));
        pod.put("from", text("The node that it is on."));
        pod.put("to", text("The node that it would get."));
        pod.put("message", text("Why."));
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("phase", text("Answered or Failed; empty until the scheduler has seen to it."));
        fields.put("message", text("Why it has failed."));
        fields.put("waits", integer("How many pods would find no node."));
        fields.put("evicted", integer("How many would be preempted, scaled away, or lost for good."));
        fields.put("moves", integer("How many would be made anew on another node."));
        fields.put("starts", integer("How many would get a node that have none, or do not exist yet."));
        fields.put("pods", list("The first thousand of all these, the worst fates first.", object("One pod.", pod)));
        return object("The answer.", fields);
    }
}
