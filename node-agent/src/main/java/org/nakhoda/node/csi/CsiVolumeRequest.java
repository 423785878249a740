package org.nakhoda.node.csi;

import io.fabric8.kubernetes.api.model.CSIPersistentVolumeSource;
import io.fabric8.kubernetes.api.model.CSIPersistentVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.CSIVolumeSource;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretReference;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.csi.grpc.VolumeCapability;
import org.nakhoda.node.csi.grpc.VolumeCapability.AccessMode.Mode;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.volume.BoundClaim;
import org.nakhoda.node.volume.VolumeException;
import org.nakhoda.node.volume.VolumeManager;

/**
 * A pod's request for a CSI volume, by a claim or inline.
 *
 * @param bound empty for an inline volume
 * @param source of an inline volume too, in this form
 */
record CsiVolumeRequest(Pod pod, Volume volume, Optional<BoundClaim> bound, CSIPersistentVolumeSource source) {
    static final String ONE_POD = "ReadWriteOncePod";
    private static final String ONE_NODE = "ReadWriteOnce";

    /**
     * Empty for a volume that is no driver's.
     *
     * @throws VolumeException if its claim cannot be used
     */
    static Optional<CsiVolumeRequest> of(
            Pod pod, Volume volume, ReferencedObjects objects, Supplier<Optional<Node>> node) throws VolumeException {
        if (volume.getCsi() != null) {
            return Optional.of(new CsiVolumeRequest(pod, volume, Optional.empty(), inline(pod, volume)));
        }
        if (BoundClaim.nameIn(pod, volume).isEmpty()) {
            return Optional.empty();
        }
        BoundClaim bound = BoundClaim.of(pod, volume, objects, node);
        return Optional.ofNullable(bound.volume().getSpec().getCsi())
                .map(source -> new CsiVolumeRequest(pod, volume, Optional.of(bound), source));
    }

    private static CSIPersistentVolumeSource inline(Pod pod, Volume volume) {
        CSIVolumeSource csi = volume.getCsi();
        LocalObjectReference secret = csi.getNodePublishSecretRef();
        return new CSIPersistentVolumeSourceBuilder()
                .withDriver(csi.getDriver())
                .withVolumeHandle(
                        CsiVolumeId.inline(csi.getDriver(), pod.getMetadata().getUid(), volume.getName())
                                .handle())
                .withFsType(csi.getFsType())
                .withReadOnly(csi.getReadOnly())
                .withVolumeAttributes(csi.getVolumeAttributes())
                .withNodePublishSecretRef(
                        secret == null
                                ? null
                                : new SecretReference(
                                        secret.getName(), pod.getMetadata().getNamespace()))
                .build();
    }

    /** The pod's volumes that are the same as one of them, because they name one claim. The first stands for all. */
    static List<Volume> twins(Pod pod, String name) {
        List<Volume> volumes = pod.getSpec().getVolumes();
        Optional<String> claim = volumes.stream()
                .filter(volume -> volume.getName().equals(name))
                .findFirst()
                .flatMap(volume -> BoundClaim.nameIn(pod, volume));
        return volumes.stream()
                .filter(volume -> volume.getName().equals(name)
                        || (claim.isPresent() && claim.equals(BoundClaim.nameIn(pod, volume))))
                .toList();
    }

    VolumePublication.Subject subject(CsiMountPaths directory) {
        String uid = pod.getMetadata().getUid();
        String name = bound.map(claim -> claim.volume().getMetadata().getName()).orElse(volume.getName());
        return new VolumePublication.Subject(
                uid,
                volume.getName(),
                new CsiVolumeId(source.getDriver(), source.getVolumeHandle()),
                name,
                isBlock(),
                isReadOnly(),
                directory.target(uid, name, isBlock()).toString());
    }

    boolean isInline() {
        return bound.isEmpty();
    }

    private boolean isBlock() {
        return persistent().filter(spec -> "Block".equals(spec.getVolumeMode())).isPresent();
    }

    private boolean isReadOnly() {
        return Boolean.TRUE.equals(source.getReadOnly())
                || twins(pod, volume.getName()).stream()
                        .allMatch(twin -> VolumeManager.isReadOnly(pod, twin.getName()));
    }

    List<String> accessModes() {
        return persistent().map(PersistentVolumeSpec::getAccessModes).orElse(List.of(ONE_NODE));
    }

    Map<String, String> attributes() {
        return Objects.requireNonNullElse(source.getVolumeAttributes(), Map.of());
    }

    VolumeCapability capability(Set<Ability> abilities) {
        boolean precise = abilities.contains(Ability.SINGLE_NODE_MULTI_WRITER);
        Mode mode =
                switch (accessModes().get(0)) {
                    case "ReadOnlyMany" -> Mode.MULTI_NODE_READER_ONLY;
                    case "ReadWriteMany" -> Mode.MULTI_NODE_MULTI_WRITER;
                    case ONE_POD -> precise ? Mode.SINGLE_NODE_SINGLE_WRITER : Mode.SINGLE_NODE_WRITER;
                    default -> precise ? Mode.SINGLE_NODE_MULTI_WRITER : Mode.SINGLE_NODE_WRITER;
                };
        VolumeCapability.Builder capability = VolumeCapability.newBuilder()
                .setAccessMode(VolumeCapability.AccessMode.newBuilder().setMode(mode));
        if (isBlock()) {
            return capability
                    .setBlock(VolumeCapability.BlockVolume.getDefaultInstance())
                    .build();
        }
        return capability
                .setMount(VolumeCapability.MountVolume.newBuilder()
                        .setFsType(fsType())
                        .addAllMountFlags(persistent()
                                .map(PersistentVolumeSpec::getMountOptions)
                                .orElse(List.of()))
                        .setVolumeMountGroup(PodSpecs.fsGroup(pod)
                                .filter(group -> abilities.contains(Ability.VOLUME_MOUNT_GROUP))
                                .map(String::valueOf)
                                .orElse("")))
                .build();
    }

    /** The pod's {@code fsGroup}, if it is the agent who gives the files to it. */
    Optional<Long> groupToGive(Optional<CSIDriverSpec> driver, Set<Ability> abilities) {
        boolean given =
                switch (driver.map(CSIDriverSpec::getFsGroupPolicy).orElse("")) {
                    case "None" -> false;
                    case "File" -> true;
                    default ->
                        !fsType().isEmpty()
                                && (accessModes().contains(ONE_NODE)
                                        || accessModes().contains(ONE_POD));
                };
        return given && !isBlock() && !isReadOnly() && !abilities.contains(Ability.VOLUME_MOUNT_GROUP)
                ? PodSpecs.fsGroup(pod)
                : Optional.empty();
    }

    /** @throws VolumeException if the driver is not for such volumes. One without a CSIDriver is for claims. */
    void checkLifecycle(Optional<CSIDriverSpec> driver) throws VolumeException {
        String mode = isInline() ? "Ephemeral" : "Persistent";
        List<String> modes = driver.map(CSIDriverSpec::getVolumeLifecycleModes)
                .filter(listed -> !listed.isEmpty())
                .orElse(List.of("Persistent"));
        if (!modes.contains(mode)) {
            throw new VolumeException("volume mode \"" + mode + "\" not supported by driver " + source.getDriver()
                    + ": spec.volumeLifecycleModes of its CSIDriver does not list it");
        }
    }

    private String fsType() {
        return Objects.requireNonNullElse(source.getFsType(), "");
    }

    private Optional<PersistentVolumeSpec> persistent() {
        return bound.map(claim -> claim.volume().getSpec());
    }
}
