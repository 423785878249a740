package org.nakhoda.api.storage;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** A volume's attachment to a node. */
public final class VolumeAttachmentKind {
    private VolumeAttachmentKind() {}

    public static ResourceType declare() {
        return ResourceType.of("storage.k8s.io", "v1", "VolumeAttachment")
                .plural("volumeattachments")
                .clusterScoped()
                .subresources("status")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.storage.v1.VolumeAttachment"))
                .strategy(new VolumeAttachmentStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                        "Attacher",
                                        "The driver that attaches",
                                        o -> JsonTreeAccessors.text(o, "spec", "attacher"))
                                .identifying(),
                        ColumnFactories.text(
                                "PV",
                                "The persistent volume",
                                o -> JsonTreeAccessors.text(o.path("spec").path("source"), "persistentVolumeName")),
                        ColumnFactories.text(
                                "Node", "The node", o -> JsonTreeAccessors.text(o.path("spec"), "nodeName")),
                        ColumnFactories.text(
                                        "Attached",
                                        "Whether the volume is attached",
                                        o -> Boolean.toString(JsonTreeAccessors.flag(o.path("status"), "attached")))
                                .as("boolean"),
                        ColumnFactories.AGE)
                .build();
    }
}
