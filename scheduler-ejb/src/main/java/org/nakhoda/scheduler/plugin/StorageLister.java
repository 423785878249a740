package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.client.volume.StorageClasses;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** What there is of persistent storage, as scheduling needs to know it. Answers at once, from memory. */
public interface StorageLister {
    Optional<PersistentVolumeClaim> claim(ObjectName name);

    Optional<PersistentVolume> volume(String name);

    Collection<PersistentVolume> volumes();

    Optional<StorageClass> storageClass(String name);

    Optional<CSIDriver> driver(String name);

    /** What drivers say that they have left for a class. */
    List<CSIStorageCapacity> capacities(String storageClass);

    /** Whether the node's CSINode lists the driver. */
    boolean hasDriver(String node, String driver);

    /** How many volumes of a driver a node takes; empty if it does not say. */
    OptionalInt limit(String node, String driver);

    /** The names of the volumes that a node has VolumeAttachments for. */
    Collection<String> attached(String node);

    /** Of the volume with this name; empty also if there is none. */
    default Optional<CsiVolumeLimitKey> csiVolume(String name) {
        return volume(name).flatMap(CsiVolumeLimitKey::of);
    }

    /** What a claim has or will get. Asked for every pod of every node. */
    default Optional<CsiVolumeLimitKey> csiVolume(ObjectName claim) {
        return claim(claim)
                .flatMap(found -> volumeOf(found).map(CsiVolumeLimitKey::of).orElseGet(() -> storageClass(
                                StorageClasses.of(found))
                        .map(made -> new CsiVolumeLimitKey(made.getProvisioner(), claim.toString()))));
    }

    /** The claims of a pod that exist. */
    default List<PersistentVolumeClaim> claims(PodInfo pod) {
        return pod.claims().stream()
                .map(PodVolumeClaims.Use::claim)
                .distinct()
                .flatMap(name -> claim(name).stream())
                .toList();
    }

    default Optional<PersistentVolume> volumeOf(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getSpec().getVolumeName())
                .filter(name -> !name.isEmpty())
                .flatMap(this::volume);
    }
}
