package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.node.cgroup.CpuUnits;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.cgroup.PodLimits;
import org.nakhoda.node.container.ContainerStops;
import org.nakhoda.node.container.RestartBackoff;
import org.nakhoda.node.cri.Cri;
import org.nakhoda.node.equipment.AllEquipment;
import org.nakhoda.node.equipment.Equipment;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.eviction.Pressure;
import org.nakhoda.node.machine.Machine;
import org.nakhoda.node.pod.NodeAdmission;
import org.nakhoda.node.pod.NodeIdentity;
import org.nakhoda.node.pod.PodIsolation;
import org.nakhoda.node.pod.PodServices;
import org.nakhoda.node.pod.PodWorkers;
import org.nakhoda.node.pod.StatusSink;
import org.nakhoda.node.policy.PolicyEnforcer;
import org.nakhoda.node.probe.Probes;
import org.nakhoda.node.resize.Allocations;
import org.nakhoda.node.resize.Resize;
import org.nakhoda.node.runtime.RuntimeReader;
import org.nakhoda.node.shutdown.MachineShutdown;
import org.nakhoda.node.volume.DriverVolumes;
import org.nakhoda.node.volume.PodFiles;

/** What the loops of pods work with.  */
final class PodParts {
    static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    final PodFiles files;
    final Pressure pressure;
    final MachineShutdown shutdown;
    final PodCgroups cgroups;
    final Probes probes;
    final Optional<PolicyEnforcer> policies;
    final Equipment equipment;
    final DriverVolumes drivers;
    final PodWorkers workers;

    PodParts(Surroundings around, StatusSink statuses, Informer<Pod> ownPods) throws IOException {
        Settings settings = around.settings();
        InstantSource clock = around.clock();
        ExecutorService executor = around.executor();
        Cri cri = around.cri();
        PodEvents events = around.events();
        files = around.files();
        pressure = new Pressure(files.node().resolve("pressure.json"), settings.node(), clock);
        shutdown = new MachineShutdown(
                settings.node().shutdownGrace(), settings.node().shutdownGraceCritical());
        Files.createDirectories(files.pods());
        Files.createDirectories(files.logs());
        cgroups = new PodCgroups(
                CGROUPS,
                settings.cgroupRoot(),
                around.runtime().systemdCgroups(),
                ofAllPods(settings.node().reserved()));
        probes = new Probes(cri, events, around.timer(), executor, around.wake());
        policies = settings.networkPolicies()
                ? Optional.of(new PolicyEnforcer(
                        settings,
                        around.client(),
                        around.informers(),
                        ownPods,
                        around.wake(),
                        new EventRecorder(around.client(), "kubelet", settings.nodeName(), executor, clock),
                        executor))
                : Optional.empty();
        List<Equipment> kinds = new ArrayList<>();
        equipment = new AllEquipment(kinds);
        StorageParts storage = new StorageParts(around, this::fail);
        drivers = storage.drivers;
        ContainerParts containers = new ContainerParts(around, cgroups, equipment);
        kinds.addAll(containers.equipment());
        kinds.addAll(storage.equipment());
        // last, for they resolve the names of devices that the others have added
        kinds.addAll(new DeviceParts(around).equipment());
        Allocations allocations =
                new Allocations(() -> ResourceQuantities.of(around.objects().allocatable()), around.wake(), equipment);
        NodeAdmission admission = new NodeGate(around, shutdown, pressure, this::makeRoom);
        PodServices shared = new PodServices(
                new NodeIdentity(
                        settings.nodeName(),
                        settings.nodeAddresses(),
                        around.runtime().name()),
                cri,
                new RuntimeReader(cri),
                containers.sandboxes,
                containers.hostNames,
                policies.<PodIsolation>map(enforcer -> enforcer).orElse(PodIsolation.ELSEWHERE),
                cgroups,
                files,
                storage.volumes,
                containers.images,
                containers.starter,
                new ContainerStops(cri, events, executor, clock, around.wake()),
                new RestartBackoff(settings.node().longestBackoff()),
                probes,
                events,
                around.activity(),
                admission,
                containers.confinement,
                equipment,
                new Resize.Means(allocations, cri, cgroups, containers.resources, events),
                statuses,
                clock);
        workers = new PodWorkers(shared, around.settings().node().mostPods(), executor);
    }

    private void makeRoom(Pod critical, List<Pod> victims) {
        workers.makeRoom(critical, victims);
    }

    private void fail(String uid, Equipment.Refusal why) {
        workers.fail(uid, why);
    }

    private static PodLimits ofAllPods(ResourceList reserved) {
        long memory = reserved.get("memory").value();
        return new PodLimits(
                CpuUnits.shares(
                        1000L * Machine.processors() - reserved.get("cpu").milliValue()),
                0,
                memory == 0 ? 0 : Math.max(1, Machine.memoryBytes() - memory));
    }
}
