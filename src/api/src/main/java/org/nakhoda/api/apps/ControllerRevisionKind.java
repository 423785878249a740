package org.nakhoda.api.apps;

import java.util.Locale;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** A former state of a stateful or daemon set. */
public final class ControllerRevisionKind {
    private ControllerRevisionKind() {}

    public static ResourceType declare() {
        return ResourceType.of("apps", "v1", "ControllerRevision")
                .plural("controllerrevisions")
                .schema(BuiltinSchemas.of("io.k8s.api.apps.v1.ControllerRevision"))
                .strategy(new ControllerRevisionStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Controller",
                                "The controller that owns the revision",
                                ControllerRevisionKind::controller),
                        ColumnFactories.number(
                                        "Revision", "Revision number", o -> JsonTreeAccessors.number(o, "revision", 0))
                                .as("string"),
                        ColumnFactories.AGE)
                .build();
    }

    private static String controller(ObjectNode revision) {
        for (ObjectNode owner : JsonTreeAccessors.objects(revision.path("metadata"), "ownerReferences")) {
            if (JsonTreeAccessors.flag(owner, "controller")) {
                String apiVersion = JsonTreeAccessors.text(owner, "apiVersion");
                int slash = apiVersion.indexOf('/');
                String kind = JsonTreeAccessors.text(owner, "kind").toLowerCase(Locale.ROOT);
                return (slash < 0 ? kind : kind + "." + apiVersion.substring(0, slash)) + "/"
                        + JsonTreeAccessors.text(owner, "name");
            }
        }
        return ColumnFactories.NONE;
    }
}
