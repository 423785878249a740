package org.nakhoda.api.apps;

import java.util.Locale;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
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
                        Columns.NAME,
                        Columns.text(
                                "Controller",
                                "The controller that owns the revision",
                                ControllerRevisionKind::controller),
                        Columns.number("Revision", "Revision number", o -> JsonTree.number(o, "revision", 0))
                                .as("string"),
                        Columns.AGE)
                .build();
    }

    private static String controller(ObjectNode revision) {
        for (ObjectNode owner : JsonTree.objects(revision.path("metadata"), "ownerReferences")) {
            if (JsonTree.flag(owner, "controller")) {
                String apiVersion = JsonTree.text(owner, "apiVersion");
                int slash = apiVersion.indexOf('/');
                String kind = JsonTree.text(owner, "kind").toLowerCase(Locale.ROOT);
                return (slash < 0 ? kind : kind + "." + apiVersion.substring(0, slash)) + "/"
                        + JsonTree.text(owner, "name");
            }
        }
        return Columns.NONE;
    }
}
