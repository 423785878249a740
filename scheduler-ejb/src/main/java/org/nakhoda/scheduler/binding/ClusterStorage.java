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
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.plugin.Storage;

/** Persistent storage as the informers' caches show it. */
public final class ClusterStorage implements Storage {
    private static final String BY_CLASS = "class";
    private static final String BY_NODE = "node";

    private final Lister<PersistentVolumeClaim> claims;
    private final Lister<PersistentVolume> volumes;
    private final Lister<StorageClass> classes;
    private final Lister<CSIDriver> drivers;
    private final Informer<CSIStorageCapacity> capacities;
    private final Informer<VolumeAttachment> attachments;

    /** Asked for every node, so kept apart from the informer's packed objects: by node, then by driver. */
    private final Map<String, Map<String, Integer>> limits = new ConcurrentHashMap<>();

    /** Before the informers start. */
    public ClusterStorage(Informers informers) {
        this.claims = informers.of(PersistentVolumeClaim.class);
        this.volumes = informers.of(PersistentVolume.class);
        this.classes = informers.of(StorageClass.class);
        this.drivers = informers.of(CSIDriver.class);
        this.capacities = informers.of(CSIStorageCapacity.class);
        this.attachments = informers.of(VolumeAttachment.class);
        capacities.index(BY_CLASS, capacity -> List.of(capacity.getStorageClassName()));
        attachments.index(BY_NODE, attachment -> List.of(attachment.getSpec().getNodeName()));
        informers
                .of(CSINode.class)
                .onChange(change ->
                        limits.compute(change.latest().getMetadata().getName(), (name, before) -> change.after()
                                .map(ClusterStorage::limits)
                                .orElse(null)));
    }

    private static Map<String, Integer> limits(CSINode node) {
        Map<String, Integer> limits = new HashMap<>();
        if (node.getSpec() != null) {
            node.getSpec().getDrivers().stream()
                    .filter(driver -> driver.getAllocatable() != null
                            && driver.getAllocatable().getCount() != null)
                    .forEach(driver ->
                            limits.put(driver.getName(), driver.getAllocatable().getCount()));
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
        Integer limit = limits.getOrDefault(node, Map.of()).get(driver);
        return limit == null ? OptionalInt.empty() : OptionalInt.of(limit);
    }

    @Override
    public List<VolumeAttachment> attachments(String node) {
        return attachments.indexed(BY_NODE, node);
    }
}
