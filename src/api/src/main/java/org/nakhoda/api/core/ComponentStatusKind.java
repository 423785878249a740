package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.node.ObjectNode;

/** Whether the parts of the control plane are well: asked, never stored, and deprecated. */
public final class ComponentStatusKind {
    private ComponentStatusKind() {}

    public static ResourceType declare() {
        return ResourceType.of("", "v1", "ComponentStatus")
                .plural("componentstatuses")
                .shortNames("cs")
                .clusterScoped()
                .verbs("get", "list")
                .deprecated("v1 ComponentStatus is deprecated in v1.19+")
                .schema(BuiltinSchemas.of("io.k8s.api.core.v1.ComponentStatus"))
                .strategy(new ObjectStrategy(Scope.CLUSTER, ObjectStrategy.Shape.PLAIN, NameValidation::subdomain))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Status",
                                "Healthy or Unhealthy",
                                o -> health(o).equals("True") ? "Healthy" : "Unhealthy"),
                        ColumnFactories.text("Message", "Health check message", o -> of(o, "message")),
                        ColumnFactories.text("Error", "Health check error", o -> of(o, "error")))
                .build();
    }

    private static String health(ObjectNode component) {
        return of(component, "status");
    }

    private static String of(ObjectNode component, String field) {
        for (ObjectNode condition : JsonTreeAccessors.objects(component, "conditions")) {
            if (JsonTreeAccessors.text(condition, "type").equals("Healthy")) {
                return JsonTreeAccessors.text(condition, field);
            }
        }
        return "";
    }
}
