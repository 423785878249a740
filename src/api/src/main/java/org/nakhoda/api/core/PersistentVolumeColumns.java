package org.nakhoda.api.core;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of persistent volumes and of claims to them. */
final class PersistentVolumeColumns {
    /** In the order in which they are shown. */
    private static final List<Map.Entry<String, String>> MODES = List.of(
            Map.entry("ReadWriteOnce", "RWO"),
            Map.entry("ReadOnlyMany", "ROX"),
            Map.entry("ReadWriteMany", "RWX"),
            Map.entry("ReadWriteOncePod", "RWOP"));

    private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    private static final String UNSET = "<unset>";
    private static final Column VOLUME_MODE = ColumnFactories.wide(
            "VolumeMode", "Filesystem or raw block", o -> JsonTreeAccessors.text(o, "spec", "volumeMode"));
    private static final Column ATTRIBUTES_CLASS =
            ColumnFactories.text("VolumeAttributesClass", "Requested volume attributes class", o -> {
                String name = JsonTreeAccessors.text(o, "spec", "volumeAttributesClassName");
                return name.isEmpty() ? UNSET : name;
            });

    private PersistentVolumeColumns() {}

    static Column[] ofVolumes() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text(
                    "Capacity",
                    "Its size",
                    v -> JsonTreeAccessors.scalar(
                            v.path("spec").path("capacity").path("storage"))),
            ColumnFactories.text("Access Modes", "How it can be mounted", v -> modes(v.path("spec"))),
            ColumnFactories.text(
                    "Reclaim Policy",
                    "What happens to the volume when it is released",
                    v -> JsonTreeAccessors.text(v, "spec", "persistentVolumeReclaimPolicy")),
            ColumnFactories.text("Status", "Its phase", PersistentVolumeColumns::phase),
            ColumnFactories.text("Claim", "The claim that it is bound to", PersistentVolumeColumns::claim),
            ColumnFactories.text("StorageClass", "Its storage class", PersistentVolumeColumns::storageClass),
            ATTRIBUTES_CLASS,
            ColumnFactories.text("Reason", "Reason for its phase", v -> JsonTreeAccessors.text(v, "status", "reason")),
            ColumnFactories.AGE,
            VOLUME_MODE
        };
    }

    static Column[] ofClaims() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text("Status", "Its phase", PersistentVolumeColumns::phase),
            ColumnFactories.text("Volume", "The bound volume", c -> JsonTreeAccessors.text(c, "spec", "volumeName")),
            ColumnFactories.text("Capacity", "Size of that volume", PersistentVolumeColumns::capacity),
            ColumnFactories.text(
                    "Access Modes", "How that volume can be mounted", c -> bound(c) ? modes(c.path("status")) : ""),
            ColumnFactories.text("StorageClass", "Requested storage class", PersistentVolumeColumns::storageClass),
            ATTRIBUTES_CLASS,
            ColumnFactories.AGE,
            VOLUME_MODE
        };
    }

    private static boolean bound(ObjectNode claim) {
        return !JsonTreeAccessors.text(claim, "spec", "volumeName").isEmpty();
    }

    private static String phase(ObjectNode object) {
        return object.path("metadata").has("deletionTimestamp")
                ? "Terminating"
                : JsonTreeAccessors.text(object, "status", "phase");
    }

    private static String claim(ObjectNode volume) {
        JsonNode claim = volume.path("spec").path("claimRef");
        return claim.isObject()
                ? JsonTreeAccessors.text(claim, "namespace") + "/" + JsonTreeAccessors.text(claim, "name")
                : "";
    }

    private static String modes(JsonNode holder) {
        StringJoiner text = new StringJoiner(",");
        for (Map.Entry<String, String> mode : MODES) {
            for (JsonNode one : holder.path("accessModes")) {
                if (one.asString("").equals(mode.getKey())) {
                    text.add(mode.getValue());
                    break;
                }
            }
        }
        return text.toString();
    }

    private static String storageClass(ObjectNode object) {
        JsonNode annotations = object.path("metadata").path("annotations");
        return annotations.has(CLASS_ANNOTATION)
                ? JsonTreeAccessors.text(annotations, CLASS_ANNOTATION)
                : JsonTreeAccessors.text(object, "spec", "storageClassName");
    }

    private static String capacity(ObjectNode claim) {
        String amount =
                JsonTreeAccessors.scalar(claim.path("status").path("capacity").path("storage"));
        return !bound(claim) ? "" : amount.isEmpty() ? "0" : amount;
    }
}
