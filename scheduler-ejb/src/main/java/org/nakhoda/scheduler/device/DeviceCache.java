package org.nakhoda.scheduler.device;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** What the scheduler knows of devices, their classes and the claims to them. Safe for use by several threads. */
public final class DeviceCache {
    private static final String BY_CLASS = "deviceclass.resource.kubernetes.io/";

    private final Object lock = new Object();
    private final Map<String, DeviceClass> classes = new ConcurrentHashMap<>();
    private final Map<ObjectName, ResourceClaim> claims = new ConcurrentHashMap<>();

    private final BindingConditionWaiter preparations = new BindingConditionWaiter(this::claim);

    /** Several also of a device that is not shared: the watch may show its new claim before the old one has let go. */
    private final Map<DeviceId, List<AllocatedDeviceShare>> held = new ConcurrentHashMap<>();

    /** By pool, then by name. */
    @GuardedBy("lock")
    private final Map<String, Map<String, ResourceSliceSpec>> slices = new HashMap<>();

    @GuardedBy("lock")
    private final Map<String, DevicePool> pools = new TreeMap<>();

    @GuardedBy("lock")
    private final Map<String, DeviceTaintRule> taintRules = new HashMap<>();

    /** Under the empty name those that are not of one node; null when it is out of date. */
    @GuardedBy("lock")
    private Map<String, List<DevicePool>> poolsByNode;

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
                pools.put(pool, DevicePool.of(ofPool.values(), taintRules.values()));
            }
            poolsByNode = null;
        }
    }

    public void setTaintRule(DeviceTaintRule rule, boolean exists) {
        synchronized (lock) {
            DeviceTaintRule before = exists
                    ? taintRules.put(rule.getMetadata().getName(), rule)
                    : taintRules.remove(rule.getMetadata().getName());
            if (exists && before != null && before.getSpec().equals(rule.getSpec())) {
                return;
            }
            for (Map.Entry<String, Map<String, ResourceSliceSpec>> pool : slices.entrySet()) {
                pools.put(pool.getKey(), DevicePool.of(pool.getValue().values(), taintRules.values()));
            }
            poolsByNode = null;
        }
    }

    /** As the watch shows it. An older state than is known changes nothing. */
    public void setClaim(ResourceClaim claim, boolean exists) {
        synchronized (lock) {
            setClaimLocked(claim, exists);
        }
        preparations.changed(ObjectName.of(claim));
    }

    /** As the scheduler's own write has left it, which the watch shows later. */
    public void written(ResourceClaim claim) {
        synchronized (lock) {
            if (claims.containsKey(ObjectName.of(claim))) {
                setClaimLocked(claim, true);
            }
        }
        preparations.changed(ObjectName.of(claim));
    }

    @GuardedBy("lock")
    private void setClaimLocked(ResourceClaim claim, boolean exists) {
        ResourceClaim before = claims.get(ObjectName.of(claim));
        if (exists && before != null && version(before) >= version(claim)) {
            return;
        }
        claims.compute(ObjectName.of(claim), (name, known) -> exists ? claim : null);
        AllocatedDeviceShare.of(exists ? allocation(claim) : null)
                .forEach(one -> change(one.device(), all -> all.add(one)));
        AllocatedDeviceShare.of(before == null ? null : allocation(before))
                .forEach(one -> change(one.device(), all -> all.remove(one)));
    }

    /** Readers take no lock, so a list is replaced. */
    private void change(DeviceId device, Consumer<List<AllocatedDeviceShare>> change) {
        List<AllocatedDeviceShare> all = new ArrayList<>(holdings(device));
        change.accept(all);
        held.compute(device, (id, before) -> all.isEmpty() ? null : all);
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
        return PublishedDevice.reaches(node, allocation.getNodeSelector());
    }

    public Optional<ResourceClaim> claim(ObjectName name) {
        return Optional.ofNullable(claims.get(name));
    }

    public Optional<DeviceClass> deviceClass(String name) {
        return Optional.ofNullable(classes.get(name));
    }

    /** The class whose devices stand for an extended resource. Of several that name it the newest does, then the first by name. */
    public Optional<String> classServing(String resource) {
        if (resource.startsWith(BY_CLASS)) {
            return Optional.of(resource.substring(BY_CLASS.length())).filter(classes::containsKey);
        }
        return classes.values().stream()
                .filter(one -> resource.equals(one.getSpec().getExtendedResourceName()))
                .map(DeviceClass::getMetadata)
                .min(Comparator.comparing(ObjectMeta::getCreationTimestamp, Comparator.reverseOrder())
                        .thenComparing(ObjectMeta::getName))
                .map(ObjectMeta::getName);
    }

    public BindingConditionWaiter preparations() {
        return preparations;
    }

    List<AllocatedDeviceShare> holdings(DeviceId device) {
        return held.getOrDefault(device, List.of());
    }

    /** Those of which the node may reach a device; its own first. */
    List<DevicePool> pools(String node) {
        synchronized (lock) {
            if (poolsByNode == null) {
                poolsByNode = new HashMap<>();
                for (DevicePool pool : pools.values()) {
                    List<String> nodes = pool.offers().stream()
                            .map(PublishedDevice::nodeName)
                            .distinct()
                            .toList();
                    String place = nodes.size() == 1 && nodes.get(0) != null ? nodes.get(0) : "";
                    poolsByNode
                            .computeIfAbsent(place, name -> new ArrayList<>())
                            .add(pool);
                }
            }
            List<DevicePool> found = new ArrayList<>(poolsByNode.getOrDefault(node, List.of()));
            found.addAll(poolsByNode.getOrDefault("", List.of()));
            return found;
        }
    }
}
