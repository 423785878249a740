package org.nakhoda.scheduler.device;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** What the scheduler knows of devices, their classes and the claims to them. Safe for use by several threads. */
public final class DeviceCache {
    private final Object lock = new Object();
    private final Map<String, DeviceClass> classes = new ConcurrentHashMap<>();
    private final Map<ObjectName, ResourceClaim> claims = new ConcurrentHashMap<>();

    /** By how many claims: the watch may show a device's new claim before the old one has let go. */
    private final Map<DeviceId, Integer> taken = new ConcurrentHashMap<>();

    /** By pool, then by name. */
    @GuardedBy("lock")
    private final Map<String, Map<String, ResourceSliceSpec>> slices = new HashMap<>();

    @GuardedBy("lock")
    private final Map<String, Pool> pools = new TreeMap<>();

    /** Under the empty name those that are not of one node; null when it is out of date. */
    @GuardedBy("lock")
    private Map<String, List<Pool>> poolsByNode;

    public void setClass(DeviceClass deviceClass, boolean exists) {
        classes.compute(deviceClass.getMetadata().getName(), (name, before) -> exists ? deviceClass : null);
    }

    public void setSlice(ResourceSlice slice, boolean exists) {
        String pool =
                slice.getSpec().getDriver() + "/" + slice.getSpec().getPool().getName();
        synchronized (lock) {
            Map<String, ResourceSliceSpec> ofPool = slices.computeIfAbsent(pool, name -> new TreeMap<>());
            ofPool.compute(slice.getMetadata().getName(), (name, before) -> exists ? slice.getSpec() : null);
            if (ofPool.isEmpty()) {
                slices.remove(pool);
                pools.remove(pool);
            } else {
                pools.put(pool, Pool.of(ofPool.values()));
            }
            poolsByNode = null;
        }
    }

    /** As the watch shows it. An older state than is known changes nothing. */
    public void setClaim(ResourceClaim claim, boolean exists) {
        synchronized (lock) {
            ResourceClaim before = claims.get(ObjectName.of(claim));
            if (exists && before != null && version(before) >= version(claim)) {
                return;
            }
            claims.compute(ObjectName.of(claim), (name, known) -> exists ? claim : null);
            DeviceId.takenBy(exists ? allocation(claim) : null).forEach(id -> taken.merge(id, 1, Integer::sum));
            DeviceId.takenBy(before == null ? null : allocation(before))
                    .forEach(id -> taken.computeIfPresent(id, (key, count) -> count == 1 ? null : count - 1));
        }
    }

    /** As the scheduler's own write has left it, which the watch shows later. */
    public void written(ResourceClaim claim) {
        synchronized (lock) {
            if (claims.containsKey(ObjectName.of(claim))) {
                setClaim(claim, true);
            }
        }
    }

    private static long version(ResourceClaim claim) {
        return Long.parseLong(claim.getMetadata().getResourceVersion());
    }

    /** Null if it has none. */
    public static AllocationResult allocation(ResourceClaim claim) {
        return claim.getStatus() == null ? null : claim.getStatus().getAllocation();
    }

    public static List<ResourceClaimConsumerReference> consumers(ResourceClaim claim) {
        return claim.getStatus() == null ? List.of() : claim.getStatus().getReservedFor();
    }

    public static boolean isReached(AllocationResult allocation, NodeInfo node) {
        return Offer.reaches(node, allocation.getNodeSelector());
    }

    public Optional<ResourceClaim> claim(ObjectName name) {
        return Optional.ofNullable(claims.get(name));
    }

    public Optional<DeviceClass> deviceClass(String name) {
        return Optional.ofNullable(classes.get(name));
    }

    boolean isTaken(DeviceId device) {
        return taken.containsKey(device);
    }

    /** Those of which the node may reach a device; its own first. */
    List<Pool> pools(String node) {
        synchronized (lock) {
            if (poolsByNode == null) {
                poolsByNode = new HashMap<>();
                for (Pool pool : pools.values()) {
                    List<String> nodes = pool.offers().stream()
                            .map(Offer::nodeName)
                            .distinct()
                            .toList();
                    String place = nodes.size() == 1 && nodes.get(0) != null ? nodes.get(0) : "";
                    poolsByNode
                            .computeIfAbsent(place, name -> new ArrayList<>())
                            .add(pool);
                }
            }
            List<Pool> found = new ArrayList<>(poolsByNode.getOrDefault(node, List.of()));
            found.addAll(poolsByNode.getOrDefault("", List.of()));
            return found;
        }
    }
}
