package org.nakhoda.client.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A volume as its CSI driver knows it, with the names that Kubernetes derives from that. Several PersistentVolumes may stand for
 * one.
 */
public record CsiVolumeId(String driver, String handle) {
    private static final String PREFIX = "kubernetes.io/csi/";

    /** Empty for a volume of another type. */
    public static Optional<CsiVolumeId> of(PersistentVolume volume) {
        return Optional.ofNullable(volume.getSpec().getCsi())
                .map(csi -> new CsiVolumeId(csi.getDriver(), csi.getVolumeHandle()));
    }

    /** A volume that is written out in a pod's specification, and lives as long as the pod. */
    public static CsiVolumeId inline(String driver, String podUid, String volume) {
        return new CsiVolumeId(driver, "csi-" + sha256(podUid + volume));
    }

    /** The reverse of {@link #uniqueName}; empty for the name of another type of volume. */
    public static Optional<CsiVolumeId> parse(String uniqueName) {
        int separator = uniqueName.indexOf('^');
        return uniqueName.startsWith(PREFIX) && separator > 0
                ? Optional.of(new CsiVolumeId(
                        uniqueName.substring(PREFIX.length(), separator), uniqueName.substring(separator + 1)))
                : Optional.empty();
    }

    /** As it stands in a node's {@code volumesInUse} and {@code volumesAttached}. */
    public String uniqueName() {
        return PREFIX + driver + "^" + handle;
    }

    /** The name of its VolumeAttachment for a node. */
    public String attachmentName(String node) {
        return "csi-" + sha256(handle + driver + node);
    }

    /** The handle in a form that can be a folder's name. */
    public String handleDigest() {
        return sha256(handle);
    }

    /** Whether the masters have told the node that it may mount the volume. */
    public boolean isAttachedTo(Node node) {
        return node.getStatus() != null
                && node.getStatus().getVolumesAttached().stream()
                        .anyMatch(attached -> uniqueName().equals(attached.getName()));
    }

    /** Whether the node has told the masters that the volume is mounted, or about to be. */
    public boolean isInUseOn(Node node) {
        return node.getStatus() != null && node.getStatus().getVolumesInUse().contains(uniqueName());
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
