package org.nakhoda.api.resource;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** Devices that a driver offers, on one node or on several. */
public final class ResourceSliceKind {
    private ResourceSliceKind() {}

    public static ResourceType declare() {
        return ResourceType.of("resource.k8s.io", "v1", "ResourceSlice")
                .plural("resourceslices")
                .clusterScoped()
                .schema(BuiltinSchemas.of("io.k8s.api.resource.v1.ResourceSlice"))
                .strategy(new ResourceSliceStrategy())
                .selectable("spec.nodeName", o -> JsonTreeAccessors.text(o, "spec", "nodeName"))
                .selectable("spec.pool.name", o -> JsonTreeAccessors.text(o.path("spec"), "pool", "name"))
                .selectable("spec.driver", o -> JsonTreeAccessors.text(o, "spec", "driver"))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("Node", "The node that has the devices", o -> node(o)),
                        ColumnFactories.text(
                                "Driver",
                                "The driver that offers them",
                                o -> JsonTreeAccessors.text(o, "spec", "driver")),
                        ColumnFactories.text(
                                "Pool",
                                "The pool that they belong to",
                                o -> JsonTreeAccessors.text(o.path("spec").path("pool"), "name")),
                        ColumnFactories.AGE)
                .build();
    }

    private static String node(ObjectNode slice) {
        String name = JsonTreeAccessors.text(slice, "spec", "nodeName");
        return name.isEmpty() ? "<unset>" : name;
    }
}
