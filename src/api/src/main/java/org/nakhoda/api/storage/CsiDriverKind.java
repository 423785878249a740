package org.nakhoda.api.storage;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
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
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                        "AttachRequired",
                                        "Whether volumes are attached before they are mounted",
                                        o -> JsonTreeAccessors.scalar(
                                                o.path("spec").path("attachRequired")))
                                .as("boolean"),
                        ColumnFactories.text(
                                        "PodInfoOnMount",
                                        "Whether the driver receives pod information on mount",
                                        o -> JsonTreeAccessors.scalar(
                                                o.path("spec").path("podInfoOnMount")))
                                .as("boolean"),
                        ColumnFactories.text(
                                        "StorageCapacity",
                                        "Whether the scheduler considers storage capacity",
                                        o -> JsonTreeAccessors.scalar(
                                                o.path("spec").path("storageCapacity")))
                                .as("boolean"),
                        ColumnFactories.text(
                                "TokenRequests",
                                "Audiences of the tokens that the driver gets",
                                CsiDriverKind::audiences),
                        ColumnFactories.text(
                                        "RequiresRepublish",
                                        "Whether volumes are republished periodically",
                                        o -> Boolean.toString(
                                                JsonTreeAccessors.flag(o.path("spec"), "requiresRepublish")))
                                .as("boolean"),
                        ColumnFactories.text(
                                "Modes",
                                "Kinds of volume that the driver supports",
                                o -> ColumnFactories.orNone(
                                        ColumnFactories.joined(o.path("spec").path("volumeLifecycleModes")))),
                        ColumnFactories.AGE)
                .build();
    }

    private static String audiences(ObjectNode driver) {
        JsonNode requests = driver.path("spec").path("tokenRequests");
        return requests.isMissingNode() ? "<unset>" : ColumnFactories.each(requests, "audience");
    }
}
