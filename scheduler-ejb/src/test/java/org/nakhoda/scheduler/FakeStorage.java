package org.nakhoda.scheduler;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.plugin.StorageLister;

/** Storage of a test's own making; empty at first. */
public final class FakeStorage implements StorageLister {
    /** By node; for all drivers. */
    public final Map<String, Integer> limits = new HashMap<>();

    private final Map<String, HasMetadata> objects = new TreeMap<>();

    void put(HasMetadata object) {
        objects.put(object.getKind() + " " + ObjectName.of(object), object);
    }

    private <T> Stream<T> all(Class<T> kind) {
        return objects.values().stream().filter(kind::isInstance).map(kind::cast);
    }

    private <T extends HasMetadata> Optional<T> named(Class<T> kind, String name) {
        return all(kind).filter(one -> one.getMetadata().getName().equals(name)).findFirst();
    }

    @Override
    public Optional<PersistentVolumeClaim> claim(ObjectName name) {
        return named(PersistentVolumeClaim.class, name.name());
    }

    @Override
    public Optional<PersistentVolume> volume(String name) {
        return named(PersistentVolume.class, name);
    }

    @Override
    public Collection<PersistentVolume> volumes() {
        return all(PersistentVolume.class).toList();
    }

    @Override
    public Optional<StorageClass> storageClass(String name) {
        return named(StorageClass.class, name);
    }

    @Override
    public Optional<CSIDriver> driver(String name) {
        return named(CSIDriver.class, name);
    }

    @Override
    public List<CSIStorageCapacity> capacities(String storageClass) {
        return all(CSIStorageCapacity.class)
                .filter(one -> one.getStorageClassName().equals(storageClass))
                .toList();
    }

    @Override
    public boolean hasDriver(String node, String driver) {
        return limits.containsKey(node);
    }

    @Override
    public OptionalInt limit(String node, String driver) {
        return limits.containsKey(node) ? OptionalInt.of(limits.get(node)) : OptionalInt.empty();
    }

    @Override
    public List<String> attached(String node) {
        return all(VolumeAttachment.class)
                .filter(one -> one.getSpec().getNodeName().equals(node))
                .map(one -> one.getSpec().getSource().getPersistentVolumeName())
                .toList();
    }
}
