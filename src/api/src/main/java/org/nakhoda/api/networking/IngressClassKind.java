package org.nakhoda.api.networking;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Which controller serves an ingress. */
public final class IngressClassKind {
    private IngressClassKind() {}

    public static ResourceType declare() {
        return ResourceType.of("networking.k8s.io", "v1", "IngressClass")
                .plural("ingressclasses")
                .clusterScoped()
                .schema(BuiltinSchemas.of("io.k8s.api.networking.v1.IngressClass"))
                .strategy(new IngressClassStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Controller",
                                "The controller",
                                o -> JsonTreeAccessors.text(o.path("spec"), "controller")),
                        ColumnFactories.text("Parameters", "Reference to its parameters", IngressClassKind::parameters),
                        ColumnFactories.AGE)
                .build();
    }

    private static String parameters(ObjectNode ingressClass) {
        JsonNode parameters = ingressClass.path("spec").path("parameters");
        if (!parameters.isObject()) {
            return ColumnFactories.NONE;
        }
        String group = JsonTreeAccessors.text(parameters, "apiGroup");
        String kind = JsonTreeAccessors.text(parameters, "kind");
        return (group.isEmpty() ? kind : kind + "." + group) + "/" + JsonTreeAccessors.text(parameters, "name");
    }
}
