package org.nakhoda.api.storage;

import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a CSI driver can do and wants. */
public final class CsiDriverKind {
    private CsiDriverKind() {}

    public static ResourceType declare() {
        return ResourceType.of("storage.k8s.io", "v1", "CSIDriver")
                .plural("csidrivers")
                .clusterScoped()
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.storage.v1.CSIDriver"))
                .strategy(new CsiDriverStrategy())
                .columns(
                        Columns.NAME,
                        Columns.text(
                                        "AttachRequired",
                                        "Whether volumes are attached before they are mounted",
                                        o -> JsonTree.scalar(o.path("spec").path("attachRequired")))
                                .as("boolean"),
                        Columns.text(
                                        "PodInfoOnMount",
                                        "Whether the driver receives pod information on mount",
                                        o -> JsonTree.scalar(o.path("spec").path("podInfoOnMount")))
                                .as("boolean"),
                        Columns.text(
                                        "StorageCapacity",
                                        "Whether the scheduler considers storage capacity",
                                        o -> JsonTree.scalar(o.path("spec").path("storageCapacity")))
                                .as("boolean"),
                        Columns.text(
                                "TokenRequests",
                                "Audiences of the tokens that the driver gets",
                                CsiDriverKind::audiences),
                        Columns.text(
                                        "RequiresRepublish",
                                        "Whether volumes are republished periodically",
                                        o -> Boolean.toString(JsonTree.flag(o.path("spec"), "requiresRepublish")))
                                .as("boolean"),
                        Columns.text(
                                "Modes",
                                "Kinds of volume that the driver supports",
                                o -> Columns.orNone(
                                        Columns.joined(o.path("spec").path("volumeLifecycleModes")))),
                        Columns.AGE)
                .build();
    }

    private static String audiences(ObjectNode driver) {
        JsonNode requests = driver.path("spec").path("tokenRequests");
        return requests.isMissingNode() ? "<unset>" : Columns.each(requests, "audience");
    }
}
