package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTree;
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
            for (ObjectNode source : JsonTree.objects(projected, "sources")) {
                if (source.path("serviceAccountToken") instanceof ObjectNode token) {
                    JsonTree.defaultNumber(token, "expirationSeconds", 3600);
                }
                items(source.path("downwardAPI"));
            }
        }
        sources(volume);
        if (volume.path("ephemeral").path("volumeClaimTemplate").path("spec") instanceof ObjectNode claim) {
            JsonTree.defaultChoice(claim, "volumeMode", "Filesystem");
        }
        if (volume.path("image") instanceof ObjectNode image) {
            JsonTree.defaultText(image, "pullPolicy", ContainerDefaults.pullPolicy(JsonTree.text(image, "reference")));
        }
    }

    /** Sources that pods' volumes and persistent volumes share. */
    static void sources(ObjectNode holder) {
        if (holder.path("hostPath") instanceof ObjectNode hostPath && JsonTree.absent(hostPath, "type")) {
            hostPath.put("type", "");
        }
        if (holder.path("iscsi") instanceof ObjectNode iscsi) {
            JsonTree.defaultText(iscsi, "iscsiInterface", "default");
        }
        if (holder.path("rbd") instanceof ObjectNode rbd) {
            JsonTree.defaultText(rbd, "pool", "rbd");
            JsonTree.defaultText(rbd, "user", "admin");
            JsonTree.defaultText(rbd, "keyring", "/etc/ceph/keyring");
        }
        if (holder.path("azureDisk") instanceof ObjectNode disk) {
            JsonTree.defaultChoice(disk, "cachingMode", "ReadWrite");
            JsonTree.defaultChoice(disk, "kind", "Shared");
            JsonTree.defaultChoice(disk, "fsType", "ext4");
            JsonTree.defaultFlag(disk, "readOnly", false);
        }
        if (holder.path("scaleIO") instanceof ObjectNode scaleIo) {
            JsonTree.defaultText(scaleIo, "storageMode", "ThinProvisioned");
            JsonTree.defaultText(scaleIo, "fsType", "xfs");
        }
    }

    private static void fileMode(JsonNode source) {
        if (source instanceof ObjectNode files) {
            JsonTree.defaultNumber(files, "defaultMode", FILE_MODE);
        }
    }

    private static void items(JsonNode downward) {
        for (ObjectNode item : JsonTree.objects(downward, "items")) {
            ContainerDefaults.fieldReference(item);
        }
    }
}
