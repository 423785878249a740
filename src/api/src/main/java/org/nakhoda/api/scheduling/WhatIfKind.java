package org.nakhoda.api.scheduling;

import static org.nakhoda.api.schema.HandWrittenSchema.integer;
import static org.nakhoda.api.schema.HandWrittenSchema.list;
import static org.nakhoda.api.schema.HandWrittenSchema.object;
import static org.nakhoda.api.schema.HandWrittenSchema.text;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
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
                        "A simulation of how a change would affect the pods. The scheduler evaluates it"
                                + " once, and deletes it after ten minutes.",
                        new TreeMap<>(Map.of("spec", spec(), "status", status()))))
                .strategy(new WhatIfStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Phase",
                                "Answered or Failed",
                                one -> ColumnFactories.orNone(JsonTreeAccessors.text(one, "status", "phase"))),
                        ColumnFactories.number(
                                "Waits",
                                "Number of pods that would be unschedulable",
                                one -> JsonTreeAccessors.number(one.path("status"), "waits", 0)),
                        ColumnFactories.AGE)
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
        fields.put("addNodeLike", text("A node of which a copy would be added."));
        fields.put("removeZone", text("A zone whose nodes would be lost."));
        fields.put("scale", object("A workload that would be scaled.", scale));
        return object("The change: exactly one of these.", fields);
    }

    private static Schema status() {
        Map<String, Schema> pod = new LinkedHashMap<>();
        pod.put("fate", text("waits, evicted, moves or starts."));
        pod.put("namespace", text("Its namespace."));
        pod.put("name", text("Its name, or that of the pod which it would replace."));
        pod.put("from", text("The node that it is on."));
        pod.put("to", text("The node that it would be scheduled to."));
        pod.put("message", text("Why."));
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("phase", text("Answered or Failed; empty until the scheduler has evaluated it."));
        fields.put("message", text("Why the simulation failed."));
        fields.put("waits", integer("The number of pods that would be unschedulable."));
        fields.put(
                "evicted",
                integer("The number of pods that would be preempted, removed by scaling, or not recreated."));
        fields.put("moves", integer("The number of pods that would be recreated on another node."));
        fields.put("starts", integer("The number of pending or new pods that would be scheduled."));
        fields.put(
                "pods",
                list("The first thousand affected pods, the most severely affected first.", object("One pod.", pod)));
        return object("The result of the simulation.", fields);
    }
}
