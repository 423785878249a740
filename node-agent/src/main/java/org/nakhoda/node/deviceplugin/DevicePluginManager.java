package org.nakhoda.node.deviceplugin;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceHealth;
import io.fabric8.kubernetes.api.model.ResourceHealthBuilder;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.Mount;
import org.nakhoda.node.deviceplugin.v1beta1.ContainerAllocateResponse;
import org.nakhoda.node.resourcemanager.AllocatedResourcesStatus;
import org.nakhoda.node.resourcemanager.ContainerEdits;
import org.nakhoda.node.resourcemanager.ExtendedResources;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.topology.CheckpointedHintProvider;
import org.nakhoda.node.topology.ExclusiveResourceRequest;
import org.nakhoda.node.topology.InsufficientResourcesException;
import org.nakhoda.node.topology.ResourceGrant;
import org.nakhoda.node.topology.TopologyHint;

/**
 * The kubelet's device manager: assigns plugins' devices to containers until their pod ends. A plugin's answer is kept, so that a container
 * can start again while the plugin is away; but not over a boot of the machine, which undoes what the plugin had prepared.
 */
public final class DevicePluginManager extends CheckpointedHintProvider<DevicePluginManager.DeviceAllocation> {
    /**
     * @param answer of Allocate, in base 64
     * @param boot the machine's, when that was given
     */
    record DeviceAllocation(
            ExclusiveResourceRequest demand, Set<String> ids, String answer, boolean preStart, String boot)
            implements ResourceGrant<String> {
        boolean isOf(String resource) {
            return demand.resource().equals(resource);
        }
    }

    private final DeviceInventory inventory;
    private final String boot;

    /** @param wake gets the uids of the pods whose devices' health may have changed */
    public DevicePluginManager(DeviceInventory inventory, Path file, String boot, Consumer<String> wake)
            throws IOException {
        super(file, DeviceAllocation.class);
        this.inventory = inventory;
        this.boot = boot;
        inventory.onChange(
                resource -> held.all().filter(one -> one.isOf(resource)).forEach(one -> wake.accept(one.demand.uid())));
    }

    /** The ids of a container's devices, by resource. */
    public Map<String, Set<String>> of(String uid, String container) {
        Map<String, Set<String>> ids = new TreeMap<>();
        heldBy(uid, container).forEach(one -> ids.put(one.demand.resource(), new TreeSet<>(one.ids)));
        return ids;
    }

    @Override
    public List<ExclusiveResourceRequest> lacking(Pod pod, Container container) {
        ResourceList limits =
                PodResourceRequirements.requirements(container).limits().positive();
        return limits.names().stream()
                .filter(inventory::knows)
                .filter(resource -> !ExtendedResources.servedByClaim(pod).contains(resource))
                .filter(resource ->
                        !of(pod.getMetadata().getUid(), container.getName()).containsKey(resource))
                .map(resource -> ExclusiveResourceRequest.of(
                        pod, container, resource, limits.get(resource).value()))
                .toList();
    }

    private DeviceSelection choice(String uid, String resource) {
        return DeviceSelection.of(
                inventory.devices(resource),
                held.all()
                        .filter(one -> one.isOf(resource))
                        .flatMap(one -> one.ids.stream())
                        .collect(Collectors.toSet()),
                ResourceGrant.leftBy(
                        held.of(uid).stream().filter(one -> one.isOf(resource)).toList()));
    }

    @Override
    public Optional<List<TopologyHint>> hints(String uid, String resource, long amount, Set<Integer> nodes) {
        return choice(uid, resource).hints(amount, nodes);
    }

    @Override
    public void take(ExclusiveResourceRequest demand, Set<Integer> near)
            throws InsufficientResourcesException, IOException {
        DevicePluginClient link = inventory
                .link(demand.resource())
                .orElseThrow(() -> InsufficientResourcesException.unexpected(away(demand)));
        DeviceSelection choice = choice(demand.uid(), demand.resource());
        if (choice.available() < demand.amount()) {
            throw InsufficientResourcesException.unexpected("requested number of devices unavailable for "
                    + demand.resource() + ". Requested: " + demand.amount() + ", Available: " + choice.available());
        }
        DeviceSelection.Shortlist shortlist = choice.shortlist((int) demand.amount(), near);
        try {
            allocate(link, demand, shortlist.completedBy(link.preferred(shortlist)));
        } catch (StatusRuntimeException e) {
            throw InsufficientResourcesException.unexpected(failed(demand, e));
        }
    }

    private DeviceAllocation allocate(DevicePluginClient link, ExclusiveResourceRequest demand, Set<String> ids)
            throws IOException {
        String answer = Base64.getEncoder().encodeToString(link.allocate(ids).toByteArray());
        DeviceAllocation given = new DeviceAllocation(demand, ids, answer, link.wantsPreStart(), boot);
        held.put(demand.uid(), given, old -> old.demand.equals(demand));
        return given;
    }

    private static String away(ExclusiveResourceRequest demand) {
        return "the device plugin of " + demand.resource() + " not being registered";
    }

    private static String failed(ExclusiveResourceRequest demand, Exception cause) {
        return "a failure of the device plugin of " + demand.resource() + ": " + cause.getMessage();
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) throws ResourceAllocationException {
        for (DeviceAllocation one : heldBy(pod.getMetadata().getUid(), container.getName())) {
            try {
                add(ContainerAllocateResponse.parseFrom(Base64.getDecoder().decode(readied(one).answer)), config);
            } catch (StatusRuntimeException | IOException e) {
                throw new ResourceAllocationException("devices are not ready due to " + failed(one.demand, e));
            }
        }
    }

    private DeviceAllocation readied(DeviceAllocation one) throws ResourceAllocationException, IOException {
        boolean fresh = one.boot.equals(boot);
        if (fresh && !one.preStart) {
            return one;
        }
        DevicePluginClient link = inventory
                .link(one.demand.resource())
                .orElseThrow(() -> new ResourceAllocationException("devices are not ready due to " + away(one.demand)));
        DeviceAllocation ready = fresh ? one : allocate(link, one.demand, one.ids);
        if (link.wantsPreStart()) {
            link.preStart(ready.ids);
        }
        return ready;
    }

    /** The container's own variables, mounts and annotations go first. */
    private static void add(ContainerAllocateResponse answer, ContainerConfig.Builder config) {
        new TreeMap<>(answer.getEnvsMap()).forEach((name, value) -> ContainerEdits.offerVariable(config, name, value));
        answer.getMountsList().stream()
                .filter(mount -> config.getMountsList().stream()
                        .noneMatch(own -> own.getContainerPath().equals(mount.getContainerPath())))
                .forEach(mount -> config.addMounts(Mount.newBuilder()
                        .setContainerPath(mount.getContainerPath())
                        .setHostPath(mount.getHostPath())
                        .setReadonly(mount.getReadOnly())));
        answer.getDevicesList()
                .forEach(device -> ContainerEdits.offerDevice(
                        config, device.getContainerPath(), device.getHostPath(), device.getPermissions()));
        answer.getAnnotationsMap()
                .forEach((name, value) -> config.putAnnotations(name, config.getAnnotationsOrDefault(name, value)));
        answer.getCdiDevicesList().forEach(device -> ContainerEdits.offerCdiDevice(config, device.getName()));
    }

    @Override
    public void report(Pod pod, PodStatus status) {
        for (DeviceAllocation one : held.of(pod.getMetadata().getUid())) {
            Map<String, Boolean> healthy = inventory.devices(one.demand.resource()).stream()
                    .collect(Collectors.toMap(PluginDevice::id, PluginDevice::healthy));
            List<ResourceHealth> health = one.ids.stream()
                    .sorted()
                    .map(id -> new ResourceHealthBuilder()
                            .withResourceID(id)
                            .withHealth(
                                    !healthy.containsKey(id) ? "Unknown" : healthy.get(id) ? "Healthy" : "Unhealthy")
                            .build())
                    .toList();
            AllocatedResourcesStatus.add(status, one.demand.container(), one.demand.resource(), health);
        }
    }

    @Override
    public void report(NodeStatus status) {
        inventory.report(status);
    }
}
