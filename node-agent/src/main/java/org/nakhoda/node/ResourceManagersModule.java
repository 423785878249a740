package org.nakhoda.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.config.settings.CpuMemoryTopologySettings;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.Policy;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyPolicy;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.node.cdi.CdiDeviceInjector;
import org.nakhoda.node.cdi.RuntimeCdiSupport;
import org.nakhoda.node.cpu.CpuManager;
import org.nakhoda.node.cpu.ReservedCpus;
import org.nakhoda.node.cpu.SharedCpuPool;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.deviceplugin.DeviceInventory;
import org.nakhoda.node.deviceplugin.DevicePluginManager;
import org.nakhoda.node.deviceplugin.DevicePluginRegistrationServer;
import org.nakhoda.node.dra.ClaimPreparer;
import org.nakhoda.node.dra.DraDriverRegistry;
import org.nakhoda.node.dra.DraManager;
import org.nakhoda.node.dra.ResourceClaimClient;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.memory.MemoryManager;
import org.nakhoda.node.podresources.PodResourcesService;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.topology.HintProvider;
import org.nakhoda.node.topology.NumaTopology;
import org.nakhoda.node.topology.TopologyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires up the device, CPU and memory managers. */
final class ResourceManagersModule {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceManagersModule.class);
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final AgentContext around;
    private final Path records;
    private final List<NodeResourceManager> equipment = new ArrayList<>();

    /** @throws IllegalArgumentException if the settings do not suit this machine */
    ResourceManagersModule(AgentContext around) throws IOException {
        this.around = around;
        this.records = around.files().node().resolve("equipment");
        NodeSettings node = around.settings().node();
        CpuMemoryTopologySettings settings = node.hardware();
        NumaTopology hardware = hardware(settings);
        if (!settings.reservedCpus().isEmpty()) {
            equipment.add(new ReservedCpus(hardware, settings.reservedCpus()));
        }

        DeviceInventory inventory =
                opened(new DeviceInventory(records.resolve("plugins.json"), around.executor(), around.clock()));
        inventory.onChange(resource -> around.nodeChanged().run());
        around.plugins().handle("DevicePlugin", inventory);
        DevicePluginManager devices = new DevicePluginManager(
                inventory, records.resolve("devices.json"), MachineInfo.bootId(), around.wake());
        Optional<CpuManager> cpus = settings.cpuManager() == Policy.STATIC
                ? Optional.of(new CpuManager(
                        hardware, settings, node.reserved().get("cpu").milliValue(), records.resolve("cpus.json")))
                : Optional.empty();
        Optional<MemoryManager> memory = settings.memoryManager() == Policy.STATIC
                ? Optional.of(new MemoryManager(hardware, reservedBytes(node), records.resolve("memory.json")))
                : Optional.empty();
        List<HintProvider> supplies = new ArrayList<>();
        cpus.ifPresent(supplies::add);
        memory.ifPresent(supplies::add);
        supplies.add(devices);
        equipment.add(
                new TopologyManager(settings.topologyManager(), settings.topologyScope(), hardware.nodes(), supplies));
        equipment.addAll(supplies);
        cpus.ifPresent(own -> equipment.add(
                opened(new SharedCpuPool(own, around.cri(), around.executor(), around.timer(), around.wake()))));
        DraManager claims = claims();
        equipment.add(claims);
        equipment.add(new CdiDeviceInjector(() -> RuntimeCdiSupport.of(around.cri()), CdiDeviceInjector.FOLDERS));

        PodResourcesService.Sources sources =
                new PodResourcesService.Sources(around.activePods(), inventory, devices, claims, cpus, memory);
        serve(
                "device plugins",
                () -> DevicePluginRegistrationServer.open(node.kubeletDir(), inventory, around.executor()));
        serve("the pod-resources API", () -> PodResourcesService.open(node.kubeletDir(), sources, around.executor()));
    }

    List<NodeResourceManager> equipment() {
        return equipment;
    }

    /** It is read only for a setting that needs it. */
    private static NumaTopology hardware(CpuMemoryTopologySettings settings) throws IOException {
        boolean byNodes =
                settings.topologyManager() != TopologyPolicy.NONE || settings.memoryManager() == Policy.STATIC;
        if (!byNodes
                && settings.cpuManager() == Policy.NONE
                && settings.reservedCpus().isEmpty()) {
            return new NumaTopology(List.of(), new TreeMap<>());
        }
        NumaTopology hardware = NumaTopology.read(Path.of("/sys/devices/system"), MachineInfo.memoryBytes());
        if (byNodes && hardware.nodes().size() > NumaTopology.MOST_NODES) {
            throw new IllegalArgumentException("topology-manager and memory-manager: this machine has "
                    + hardware.nodes().size() + " NUMA nodes, but at most " + NumaTopology.MOST_NODES
                    + " are supported; set both to none");
        }
        return hardware;
    }

    private static long reservedBytes(NodeSettings node) {
        return node.reserved().get("memory").value()
                + node.threshold(NodeSettings.Signal.MEMORY, MachineInfo.memoryBytes());
    }

    private DraManager claims() throws IOException {
        ResourceClaimClient api =
                ResourceClaimClient.of(around.client(), around.settings().nodeName());
        DraDriverRegistry drivers = opened(new DraDriverRegistry(api, around.executor(), around.clock()));
        around.plugins().handle("DRAPlugin", drivers);
        DraManager claims = new DraManager(
                new ClaimPreparer(drivers, api, records.resolve("claims.json"), MachineInfo.bootId()),
                drivers,
                new DraManager.Dependencies(around.executor(), around.events(), around.wake(), this::inRuntime));
        AtomicBoolean looking = new AtomicBoolean();
        Runnable look = () -> {
            claims.look();
            // drivers are let in when the node is known
            if (around.node().get().isPresent() && !looking.getAndSet(true)) {
                CompletableFuture.runAsync(drivers::look, around.executor())
                        .whenComplete((done, fault) -> looking.set(false));
            }
        };
        Future<?> looks =
                around.timer().scheduleWithFixedDelay(look, LOOK.toSeconds(), LOOK.toSeconds(), TimeUnit.SECONDS);
        around.opened().accept(() -> looks.cancel(false));
        return claims;
    }

    private boolean inRuntime(String uid) {
        try {
            return !around.cri()
                    .listPodSandboxes(Map.of(RuntimeLabels.POD_UID, uid))
                    .isEmpty();
        } catch (CriException e) {
            return true;
        }
    }

    /** Beside the agent's start, which neither waits for a socket nor fails for it. */
    private void serve(String what, Callable<UnixServer> opening) {
        around.executor().execute(() -> {
            try {
                opened(opening.call());
            } catch (Exception e) {
                LOG.error(
                        "Failed to create the socket for {}; set kubelet-dir to another directory: {}",
                        what,
                        e.toString());
            }
        });
    }

    private <T extends AutoCloseable> T opened(T part) {
        around.opened().accept(part);
        return part;
    }
}
