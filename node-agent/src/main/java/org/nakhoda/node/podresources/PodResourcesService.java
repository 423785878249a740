package org.nakhoda.node.podresources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.nakhoda.client.pod.PodContainers;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.node.cpu.CpuManager;
import org.nakhoda.node.deviceplugin.DeviceInventory;
import org.nakhoda.node.deviceplugin.DevicePluginManager;
import org.nakhoda.node.deviceplugin.PluginDevice;
import org.nakhoda.node.dra.ClaimPreparationRecord;
import org.nakhoda.node.dra.DraManager;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.memory.MemoryManager;
import org.nakhoda.node.podresources.v1.AllocatableResourcesRequest;
import org.nakhoda.node.podresources.v1.AllocatableResourcesResponse;
import org.nakhoda.node.podresources.v1.ClaimResource;
import org.nakhoda.node.podresources.v1.ContainerDevices;
import org.nakhoda.node.podresources.v1.ContainerMemory;
import org.nakhoda.node.podresources.v1.ContainerResources;
import org.nakhoda.node.podresources.v1.DynamicResource;
import org.nakhoda.node.podresources.v1.GetPodResourcesRequest;
import org.nakhoda.node.podresources.v1.GetPodResourcesResponse;
import org.nakhoda.node.podresources.v1.ListPodResourcesRequest;
import org.nakhoda.node.podresources.v1.ListPodResourcesResponse;
import org.nakhoda.node.podresources.v1.PodResourcesListerGrpc;
import org.nakhoda.node.podresources.v1.ResourcesOfPod;
import org.nakhoda.node.podresources.v1.TopologyInfo;

/** {@code pod-resources/kubelet.sock}. It tells of the pods that use the node's resources, and of their containers and sidecars. */
public final class PodResourcesService extends PodResourcesListerGrpc.PodResourcesListerImplBase {
    /** Processors and memory are told of only under their static managers. */
    public record Sources(
            Supplier<List<Pod>> pods,
            DeviceInventory inventory,
            DevicePluginManager devices,
            DraManager claims,
            Optional<CpuManager> cpus,
            Optional<MemoryManager> memory) {}

    private final Sources sources;

    private PodResourcesService(Sources sources) {
        this.sources = sources;
    }

    public static UnixServer open(Path kubeletDir, Sources sources, ExecutorService executor) throws IOException {
        Path socket = socket(kubeletDir);
        PrivateFiles.createDirectory(socket.getParent());
        UnixServer.requireUnused(socket);
        return new UnixServer(socket, executor, new PodResourcesService(sources));
    }

    public static Path socket(Path kubeletDir) {
        return kubeletDir.resolve("pod-resources/kubelet.sock");
    }

    @Override
    public void list(ListPodResourcesRequest request, StreamObserver<ListPodResourcesResponse> response) {
        ListPodResourcesResponse.Builder all = ListPodResourcesResponse.newBuilder();
        sources.pods.get().forEach(pod -> all.addPodResources(of(pod)));
        response.onNext(all.build());
        response.onCompleted();
    }

    @Override
    public void get(GetPodResourcesRequest request, StreamObserver<GetPodResourcesResponse> response) {
        Optional<Pod> found = sources.pods.get().stream()
                .filter(pod -> pod.getMetadata().getName().equals(request.getPodName())
                        && pod.getMetadata().getNamespace().equals(request.getPodNamespace()))
                .findFirst();
        if (found.isEmpty()) {
            response.onError(Status.NOT_FOUND
                    .withDescription(
                            "pod " + request.getPodName() + " in namespace " + request.getPodNamespace() + " not found")
                    .asRuntimeException());
            return;
        }
        response.onNext(GetPodResourcesResponse.newBuilder()
                .setPodResources(of(found.get()))
                .build());
        response.onCompleted();
    }

    @Override
    public void getAllocatableResources(
            AllocatableResourcesRequest request, StreamObserver<AllocatableResourcesResponse> response) {
        AllocatableResourcesResponse.Builder all = AllocatableResourcesResponse.newBuilder();
        for (String resource : sources.inventory.resources()) {
            sources.inventory.devices(resource).stream()
                    .filter(PluginDevice::healthy)
                    .forEach(device -> all.addDevices(device(resource, device.id(), device.nodes())));
        }
        sources.cpus.ifPresent(cpus -> cpus.allocatable().forEach(all::addCpuIds));
        sources.memory.ifPresent(
                memory -> memory.allocatable().forEach((node, bytes) -> all.addMemory(memory(bytes, Set.of(node)))));
        response.onNext(all.build());
        response.onCompleted();
    }

    private ResourcesOfPod of(Pod pod) {
        return ResourcesOfPod.newBuilder()
                .setName(pod.getMetadata().getName())
                .setNamespace(pod.getMetadata().getNamespace())
                .addAllContainers(PodContainers.lasting(pod.getSpec())
                        .map(container -> of(pod, container))
                        .toList())
                .build();
    }

    private ContainerResources of(Pod pod, Container container) {
        String uid = pod.getMetadata().getUid();
        String name = container.getName();
        ContainerResources.Builder holds = ContainerResources.newBuilder().setName(name);
        sources.devices.of(uid, name).forEach((resource, ids) -> {
            Map<String, Set<Integer>> nodes = sources.inventory.devices(resource).stream()
                    .collect(Collectors.toMap(PluginDevice::id, PluginDevice::nodes));
            ids.forEach(id -> holds.addDevices(device(resource, id, nodes.getOrDefault(id, Set.of()))));
        });
        sources.cpus.ifPresent(cpus -> cpus.of(uid, name).stream().sorted().forEach(holds::addCpuIds));
        sources.memory
                .flatMap(memory -> memory.of(uid, name))
                .ifPresent(held -> holds.addMemory(memory(held.demand().amount(), held.nodes())));
        sources.claims.of(pod, container).forEach(use -> holds.addDynamicResources(claim(use)));
        return holds.build();
    }

    private static ContainerDevices device(String resource, String id, Set<Integer> nodes) {
        ContainerDevices.Builder device =
                ContainerDevices.newBuilder().setResourceName(resource).addDeviceIds(id);
        return (nodes.isEmpty() ? device : device.setTopology(topology(nodes))).build();
    }

    private static ContainerMemory memory(long bytes, Set<Integer> nodes) {
        return ContainerMemory.newBuilder()
                .setMemoryType("memory")
                .setSize(bytes)
                .setTopology(topology(nodes))
                .build();
    }

    private static TopologyInfo topology(Set<Integer> nodes) {
        TopologyInfo.Builder topology = TopologyInfo.newBuilder();
        nodes.stream().sorted().forEach(node -> topology.addNodesBuilder().setId(node));
        return topology.build();
    }

    private static DynamicResource claim(ClaimPreparationRecord use) {
        DynamicResource.Builder claim =
                DynamicResource.newBuilder().setClaimName(use.name()).setClaimNamespace(use.namespace());
        for (ClaimPreparationRecord.Prepared device : use.devices()) {
            ClaimResource.Builder one = claim.addClaimResourcesBuilder()
                    .setDriverName(device.driver())
                    .setPoolName(device.pool())
                    .setDeviceName(device.device())
                    .setShareId(device.share());
            device.cdiIds().forEach(id -> one.addCdiDevicesBuilder().setName(id));
        }
        return claim.build();
    }
}
