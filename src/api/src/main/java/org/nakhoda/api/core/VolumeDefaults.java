package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Kubernetes' documented defaults of a pod's volume. */
final class VolumeDefaults {
    /** Octal 0644. */
    private static final int FILE_MODE = 420;

    private VolumeDefaults() {}

    static void apply(ObjectNode volume) {
        if (volume.size() <= 1 && volume.has("name")) {
            volume.putObject("emptyDir");
            return;
        }
        fileMode(volume.path("configMap"));
        fileMode(volume.path("secret"));
        if (volume.path("downwardAPI") instanceof ObjectNode downward) {
            fileMode(downward);
            items(downward);
        }
        if (volume.path("projected") instanceof ObjectNode projected) {
            fileMode(projected);
            for (ObjectNode source : JsonTreeAccessors.objects(projected, "sources")) {
                if (source.path("serviceAccountToken") instanceof ObjectNode token) {
                    JsonTreeAccessors.defaultNumber(token, "expirationSeconds", 3600);
                }
                items(source.path("downwardAPI"));
            }
        }
        sources(volume);
        if (volume.path("ephemeral").path("volumeClaimTemplate").path("spec") instanceof ObjectNode claim) {
            JsonTreeAccessors.defaultChoice(claim, "volumeMode", "Filesystem");
        }
        if (volume.path("image") instanceof ObjectNode image) {
            JsonTreeAccessors.defaultText(
                    image, "pullPolicy", ContainerDefaults.pullPolicy(JsonTreeAccessors.text(image, "reference")));
        }
    }

    /** Sources that pods' volumes and persistent volumes share. */
    static void sources(ObjectNode holder) {
        if (holder.path("hostPath") instanceof ObjectNode hostPath && JsonTreeAccessors.absent(hostPath, "type")) {
            hostPath.put("type", "");
        }
        if (holder.path("iscsi") instanceof ObjectNode iscsi) {
            JsonTreeAccessors.defaultText(iscsi, "iscsiInterface", "default");
        }
        if (holder.path("rbd") instanceof ObjectNode rbd) {
            JsonTreeAccessors.defaultText(rbd, "pool", "rbd");
            JsonTreeAccessors.defaultText(rbd, "user", "admin");
            JsonTreeAccessors.defaultText(rbd, "keyring", "/etc/ceph/keyring");
        }
        if (holder.path("azureDisk") instanceof ObjectNode disk) {
            JsonTreeAccessors.defaultChoice(disk, "cachingMode", "ReadWrite");
            JsonTreeAccessors.defaultChoice(disk, "kind", "Shared");
            JsonTreeAccessors.defaultChoice(disk, "fsType", "ext4");
            JsonTreeAccessors.defaultFlag(disk, "readOnly", false);
        }
        if (holder.path("scaleIO") instanceof ObjectNode scaleIo) {
            JsonTreeAccessors.defaultText(scaleIo, "storageMode", "ThinProvisioned");
            JsonTreeAccessors.defaultText(scaleIo, "fsType", "xfs");
        }
    }

    private static void fileMode(JsonNode source) {
        if (source instanceof ObjectNode files) {
            JsonTreeAccessors.defaultNumber(files, "defaultMode", FILE_MODE);
        }
    }

    private static void items(JsonNode downward) {
        for (ObjectNode item : JsonTreeAccessors.objects(downward, "items")) {
            ContainerDefaults.fieldReference(item);
        }
    }
}
