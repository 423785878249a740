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
import org.nakhoda.api.settings.HardwareSettings;
import org.nakhoda.api.settings.HardwareSettings.Policy;
import org.nakhoda.api.settings.HardwareSettings.TopologyPolicy;
import org.nakhoda.api.settings.NodeSettings;
import org.nakhoda.node.cdi.CdiDevices;
import org.nakhoda.node.cdi.CdiSupport;
import org.nakhoda.node.cpu.OwnCpus;
import org.nakhoda.node.cpu.ReservedCpus;
import org.nakhoda.node.cpu.SharedPool;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.deviceplugin.Inventory;
import org.nakhoda.node.deviceplugin.KubeletSocket;
import org.nakhoda.node.deviceplugin.PluginDevices;
import org.nakhoda.node.dra.ClaimApi;
import org.nakhoda.node.dra.ClaimedDevices;
import org.nakhoda.node.dra.Drivers;
import org.nakhoda.node.dra.Preparations;
import org.nakhoda.node.equipment.Equipment;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.machine.Machine;
import org.nakhoda.node.memory.PinnedMemory;
import org.nakhoda.node.podresources.PodResourcesService;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.topology.Alignment;
import org.nakhoda.node.topology.Hardware;
import org.nakhoda.node.topology.Supply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What gives pods devices, and processors and memory of their own. */
final class DeviceParts {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceParts.class);
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final Surroundings around;
    private final Path records;
    private final List<Equipment> equipment = new ArrayList<>();

    /** @throws IllegalArgumentException if the settings do not suit this machine */
    DeviceParts(Surroundings around) throws IOException {
        this.around = around;
        this.records = around.files().node().resolve("equipment");
        NodeSettings node = around.settings().node();
        HardwareSettings settings = node.hardware();
        Hardware hardware = hardware(settings);
        if (!settings.reservedCpus().isEmpty()) {
            equipment.add(new ReservedCpus(hardware, settings.reservedCpus()));
        }

        Inventory inventory = opened(new Inventory(records.resolve("plugins.json"), around.executor(), around.clock()));
        inventory.onChange(resource -> around.nodeChanged().run());
        around.plugins().handle("DevicePlugin", inventory);
        PluginDevices devices =
                new PluginDevices(inventory, records.resolve("devices.json"), Machine.bootId(), around.wake());
        Optional<OwnCpus> cpus = settings.cpuManager() == Policy.STATIC
                ? Optional.of(new OwnCpus(
                        hardware, settings, node.reserved().get("cpu").milliValue(), records.resolve("cpus.json")))
                : Optional.empty();
        Optional<PinnedMemory> memory = settings.memoryManager() == Policy.STATIC
                ? Optional.of(new PinnedMemory(hardware, reservedBytes(node), records.resolve("memory.json")))
                : Optional.empty();
        List<Supply> supplies = new ArrayList<>();
        cpus.ifPresent(supplies::add);
        memory.ifPresent(supplies::add);
        supplies.add(devices);
        equipment.add(new Alignment(settings.topologyManager(), settings.topologyScope(), hardware.nodes(), supplies));
        equipment.addAll(supplies);
        cpus.ifPresent(own -> equipment.add(
                opened(new SharedPool(own, around.cri(), around.executor(), around.timer(), around.wake()))));
        ClaimedDevices claims = claims();
        equipment.add(claims);
        equipment.add(new CdiDevices(() -> CdiSupport.of(around.cri()), CdiDevices.FOLDERS));

        PodResourcesService.Sources sources =
                new PodResourcesService.Sources(around.activePods(), inventory, devices, claims, cpus, memory);
        serve("device plugins", () -> KubeletSocket.open(node.kubeletDir(), inventory, around.executor()));
        serve("the pod-resources API", () -> PodResourcesService.open(node.kubeletDir(), sources, around.executor()));
    }

    List<Equipment> equipment() {
        return equipment;
    }

    /** It is read only for a setting that needs it. */
    private static Hardware hardware(HardwareSettings settings) throws IOException {
        boolean byNodes =
                settings.topologyManager() != TopologyPolicy.NONE || settings.memoryManager() == Policy.STATIC;
        if (!byNodes
                && settings.cpuManager() == Policy.NONE
                && settings.reservedCpus().isEmpty()) {
            return new Hardware(List.of(), new TreeMap<>());
        }
        Hardware hardware = Hardware.read(Path.of("/sys/devices/system"), Machine.memoryBytes());
        if (byNodes && hardware.nodes().size() > Hardware.MOST_NODES) {
            throw new IllegalArgumentException("topology-manager and memory-manager: this machine has "
                    + hardware.nodes().size() + " NUMA nodes, and they manage " + Hardware.MOST_NODES
                    + " at most; set both to none");
        }
        return hardware;
    }

    private static long reservedBytes(NodeSettings node) {
        return node.reserved().get("memory").value()
                + node.threshold(NodeSettings.Signal.MEMORY, Machine.memoryBytes());
    }

    private ClaimedDevices claims() throws IOException {
        ClaimApi api = ClaimApi.of(around.client(), around.settings().nodeName());
        Drivers drivers = opened(new Drivers(api, around.executor(), around.clock()));
        around.plugins().handle("DRAPlugin", drivers);
        ClaimedDevices claims = new ClaimedDevices(
                new Preparations(drivers, api, records.resolve("claims.json"), Machine.bootId()),
                drivers,
                new ClaimedDevices.Means(around.executor(), around.events(), around.wake(), this::inRuntime));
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
                LOG.error("There is no socket for {}; set kubelet-dir to another folder: {}", what, e.toString());
            }
        });
    }

    private <T extends AutoCloseable> T opened(T part) {
        around.opened().accept(part);
        return part;
    }
}
