package org.nakhoda.api.flowcontrol;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** Which requests belong to which priority level. */
public final class FlowSchemaKind {
    private FlowSchemaKind() {}

    public static ResourceType declare() {
        return ResourceType.of("flowcontrol.apiserver.k8s.io", "v1", "FlowSchema")
                .plural("flowschemas")
                .clusterScoped()
                .subresources("status")
                .schema(BuiltinSchemas.of("io.k8s.api.flowcontrol.v1.FlowSchema"))
                .strategy(new FlowSchemaStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "PriorityLevel",
                                "The priority level of its requests",
                                o -> JsonTreeAccessors.text(o.path("spec").path("priorityLevelConfiguration"), "name")),
                        ColumnFactories.number(
                                        "MatchingPrecedence",
                                        "The matching schema with the lowest value is used",
                                        o -> JsonTreeAccessors.number(o.path("spec"), "matchingPrecedence", 0))
                                .as("string"),
                        ColumnFactories.text(
                                "DistinguisherMethod",
                                "How its requests are grouped into flows",
                                o -> ColumnFactories.orNone(
                                        JsonTreeAccessors.text(o.path("spec").path("distinguisherMethod"), "type"))),
                        ColumnFactories.AGE,
                        ColumnFactories.text(
                                "MissingPL", "Whether the priority level is missing", FlowSchemaKind::dangling))
                .build();
    }

    private static String dangling(ObjectNode schema) {
        for (ObjectNode condition : JsonTreeAccessors.objects(schema.path("status"), "conditions")) {
            if (JsonTreeAccessors.text(condition, "type").equals("Dangling")) {
                return JsonTreeAccessors.text(condition, "status");
            }
        }
        return "?";
    }
}
