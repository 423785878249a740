package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAttribute;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCapacity;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.nakhoda.api.cel.DeviceCelEnvironment;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.DeviceTaintRules;
import org.nakhoda.client.pod.RequiredNodeAffinity;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** One device as a ResourceSlice shows it. */
final class PublishedDevice {
    private static final int MOST_VERDICTS = 64;

    private final DeviceId id;
    private final Device device;
    private final ResourceSliceSpec slice;
    private final List<DeviceTaint> taints;

    /** By expression: many claims ask the same. */
    private final Map<String, Boolean> verdicts = new ConcurrentHashMap<>();

    PublishedDevice(Device device, ResourceSliceSpec slice, Collection<DeviceTaintRule> rules) {
        this.id = new DeviceId(slice.getDriver(), slice.getPool().getName(), device.getName());
        this.device = device;
        this.slice = slice;
        this.taints = Stream.concat(
                        device.getTaints().stream(),
                        DeviceTaintRules.taints(
                                rules.stream(),
                                slice.getDriver(),
                                slice.getPool().getName(),
                                device.getName()))
                .toList();
    }

    DeviceId id() {
        return id;
    }

    Device device() {
        return device;
    }

    /** The driver's taints and those of DeviceTaintRules. */
    List<DeviceTaint> taints() {
        return taints;
    }

    /** The one node that it is on; null if others may reach it. */
    String nodeName() {
        return Boolean.TRUE.equals(slice.getPerDeviceNodeSelection()) ? device.getNodeName() : slice.getNodeName();
    }

    /** Null if all nodes reach it, or it is on one. */
    NodeSelector nodeSelector() {
        return Boolean.TRUE.equals(slice.getPerDeviceNodeSelection())
                ? device.getNodeSelector()
                : slice.getNodeSelector();
    }

    boolean isReachedBy(NodeInfo node) {
        return nodeName() != null ? nodeName().equals(node.name()) : reaches(node, nodeSelector());
    }

    /** @param selector null for all nodes */
    static boolean reaches(NodeInfo node, NodeSelector selector) {
        return selector == null
                || selector.getNodeSelectorTerms().stream()
                        .anyMatch(term -> RequiredNodeAffinity.matches(term, node.name(), node.labels()));
    }

    boolean isSelectedBy(String expression) throws ExpressionException {
        Boolean known = verdicts.get(expression);
        if (known == null) {
            known = DeviceCelEnvironment.selects(expression, description());
            if (verdicts.size() >= MOST_VERDICTS) {
                verdicts.clear();
            }
            verdicts.put(expression, known);
        }
        return known;
    }

    private DeviceCelEnvironment.Description description() throws ExpressionException {
        DeviceCelEnvironment.Description description = new DeviceCelEnvironment.Description(id.driver(), isShared());
        for (Map.Entry<String, DeviceAttribute> one : device.getAttributes().entrySet()) {
            DeviceAttribute value = one.getValue();
            if (value.getVersion() != null) {
                description.version(one.getKey(), value.getVersion());
            } else {
                Stream.of(value.getBool(), value.getInt(), value.getString())
                        .filter(Objects::nonNull)
                        .forEach(plain -> description.attribute(one.getKey(), plain));
            }
        }
        device.getCapacity()
                .forEach((name, capacity) -> description.capacity(name, ResourceQuantities.of(capacity.getValue())));
        return description;
    }

    /** Null if it has none of this name. */
    DeviceAttribute attribute(String name) {
        return named(device.getAttributes(), name);
    }

    boolean isShared() {
        return Boolean.TRUE.equals(device.getAllowMultipleAllocations());
    }

    /** What a share takes of each capacity; empty if a policy does not allow so much. */
    Optional<ResourceList> portions(Map<String, Quantity> asked) {
        Map<String, Quantity> all = new HashMap<>();
        device.getCapacity().forEach((name, capacity) -> ConsumedCapacity.of(capacity, named(asked, name))
                .ifPresent(one -> all.put(name, one)));
        return all.size() == device.getCapacity().size() ? Optional.of(ResourceList.of(all)) : Optional.empty();
    }

    /** Whether it can be held so by all of them at once. */
    boolean bears(Collection<AllocatedDeviceShare> holdings) {
        if (holdings.stream().anyMatch(holding -> holding.share() == null)) {
            return holdings.size() == 1;
        }
        return device.getCapacity().keySet().stream()
                .allMatch(name -> hasCapacity(
                        name,
                        holdings.stream()
                                .map(holding -> holding.consumed().get(name))
                                .reduce(Quantity.ZERO, Quantity::add)));
    }

    boolean hasCapacity(String name, Quantity least) {
        DeviceCapacity capacity = named(device.getCapacity(), name);
        return capacity != null && ResourceQuantities.of(capacity.getValue()).compareTo(least) >= 0;
    }

    /** Names in the driver's own domain may be written with it or without. */
    private <T> T named(Map<String, T> values, String name) {
        String own = id.driver() + "/";
        return values.getOrDefault(name, values.get(name.startsWith(own) ? name.substring(own.length()) : own + name));
    }
}
