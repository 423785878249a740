package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.plugin.CsiVolumeLimitKey;
import org.nakhoda.scheduler.plugin.StorageLister;

/** Persistent storage as the informers' caches show it. */
public final class InformerStorageLister implements StorageLister {
    private static final String BY_CLASS = "class";

    private final Lister<PersistentVolumeClaim> claims;
    private final Lister<PersistentVolume> volumes;
    private final Lister<StorageClass> classes;
    private final Lister<CSIDriver> drivers;
    private final Informer<CSIStorageCapacity> capacities;

    // What is asked for every node is kept apart from the informers' packed objects.

    /** By node, then by installed driver. */
    private final Map<String, Map<String, OptionalInt>> limits = new ConcurrentHashMap<>();

    /** By node: the names of volumes by those of their attachments. */
    private final Map<String, Map<String, String>> attached = new ConcurrentHashMap<>();

    private final Map<ObjectName, String> volumeNames = new ConcurrentHashMap<>();
    private final Map<String, Optional<CsiVolumeLimitKey>> csiVolumes = new ConcurrentHashMap<>();

    /** Before the informers start. */
    public InformerStorageLister(Informers informers) {
        this.claims = informers.of(PersistentVolumeClaim.class);
        this.volumes = informers.of(PersistentVolume.class);
        this.classes = informers.of(StorageClass.class);
        this.drivers = informers.of(CSIDriver.class);
        this.capacities = informers.of(CSIStorageCapacity.class);
        capacities.index(BY_CLASS, capacity -> List.of(capacity.getStorageClassName()));
        informers.of(VolumeAttachment.class).onChange(this::attachmentChanged);
        informers
                .of(PersistentVolumeClaim.class)
                .onChange(change -> volumeNames.compute(ObjectName.of(change.latest()), (name, before) -> change.after()
                        .map(claim -> claim.getSpec().getVolumeName())
                        .orElse(null)));
        informers
                .of(PersistentVolume.class)
                .onChange(change ->
                        csiVolumes.compute(change.latest().getMetadata().getName(), (name, before) -> change.after()
                                .map(CsiVolumeLimitKey::of)
                                .orElse(null)));
        informers
                .of(CSINode.class)
                .onChange(change ->
                        limits.compute(change.latest().getMetadata().getName(), (name, before) -> change.after()
                                .map(InformerStorageLister::limits)
                                .orElse(null)));
    }

    private void attachmentChanged(InformerEvent<VolumeAttachment> change) {
        VolumeAttachment attachment = change.latest();
        String volume =
                change.isDeletion() ? null : attachment.getSpec().getSource().getPersistentVolumeName();
        attached.compute(attachment.getSpec().getNodeName(), (node, before) -> {
            Map<String, String> all = new HashMap<>(before == null ? Map.of() : before);
            all.compute(attachment.getMetadata().getName(), (name, known) -> volume);
            return all.isEmpty() ? null : all;
        });
    }

    private static Map<String, OptionalInt> limits(CSINode node) {
        Map<String, OptionalInt> limits = new HashMap<>();
        if (node.getSpec() != null) {
            for (var driver : node.getSpec().getDrivers()) {
                Integer count = driver.getAllocatable() == null
                        ? null
                        : driver.getAllocatable().getCount();
                limits.put(driver.getName(), count == null ? OptionalInt.empty() : OptionalInt.of(count));
            }
        }
        return limits;
    }

    @Override
    public Optional<PersistentVolumeClaim> claim(ObjectName name) {
        return claims.get(name);
    }

    @Override
    public Optional<PersistentVolume> volume(String name) {
        return volumes.get(ObjectName.clusterScoped(name));
    }

    @Override
    public Collection<PersistentVolume> volumes() {
        return volumes.all();
    }

    @Override
    public Optional<StorageClass> storageClass(String name) {
        return name.isEmpty() ? Optional.empty() : classes.get(ObjectName.clusterScoped(name));
    }

    @Override
    public Optional<CSIDriver> driver(String name) {
        return drivers.get(ObjectName.clusterScoped(name));
    }

    @Override
    public List<CSIStorageCapacity> capacities(String storageClass) {
        return capacities.indexed(BY_CLASS, storageClass);
    }

    @Override
    public OptionalInt limit(String node, String driver) {
        return limits.getOrDefault(node, Map.of()).getOrDefault(driver, OptionalInt.empty());
    }

    @Override
    public boolean hasDriver(String node, String driver) {
        return limits.getOrDefault(node, Map.of()).containsKey(driver);
    }

    @Override
    public Collection<String> attached(String node) {
        return attached.getOrDefault(node, Map.of()).values();
    }

    @Override
    public Optional<CsiVolumeLimitKey> csiVolume(String name) {
        return csiVolumes.getOrDefault(name, Optional.empty());
    }

    @Override
    public Optional<CsiVolumeLimitKey> csiVolume(ObjectName claim) {
        return Optional.ofNullable(volumeNames.get(claim))
                .map(csiVolumes::get)
                .orElseGet(() -> StorageLister.super.csiVolume(claim));
    }
}
