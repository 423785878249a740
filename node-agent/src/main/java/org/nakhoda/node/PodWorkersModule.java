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
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.cgroup.CpuShareConversions;
import org.nakhoda.node.cgroup.PodCgroupLimits;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.container.ContainerStopper;
import org.nakhoda.node.container.RestartBackoff;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.eviction.NodePressureConditions;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.pod.NetworkPolicyGate;
import org.nakhoda.node.pod.NodeInfoForPods;
import org.nakhoda.node.pod.PodAdmissionCheck;
import org.nakhoda.node.pod.PodStatusSink;
import org.nakhoda.node.pod.PodWorkerContext;
import org.nakhoda.node.pod.PodWorkers;
import org.nakhoda.node.policy.PolicyEnforcer;
import org.nakhoda.node.probe.ProbeManager;
import org.nakhoda.node.resize.PodResizer;
import org.nakhoda.node.resize.PodResourceAllocations;
import org.nakhoda.node.resourcemanager.CompositeResourceManager;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.runtime.PodRuntimeStateReader;
import org.nakhoda.node.shutdown.GracefulNodeShutdown;
import org.nakhoda.node.volume.CsiMountedVolumes;
import org.nakhoda.node.volume.PodDirectoryLayout;

/** Wires up the dependencies of the pod workers. */
final class PodWorkersModule {
    static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    final PodDirectoryLayout files;
    final NodePressureConditions pressure;
    final GracefulNodeShutdown shutdown;
    final PodCgroups cgroups;
    final ProbeManager probes;
    final Optional<PolicyEnforcer> policies;
    final NodeResourceManager equipment;
    final CsiMountedVolumes drivers;
    final PodWorkers workers;

    PodWorkersModule(AgentContext around, PodStatusSink statuses, Informer<Pod> ownPods) throws IOException {
        Settings settings = around.settings();
        InstantSource clock = around.clock();
        ExecutorService executor = around.executor();
        CriClient cri = around.cri();
        PodEvents events = around.events();
        files = around.files();
        pressure = new NodePressureConditions(files.node().resolve("pressure.json"), settings.node(), clock);
        shutdown = new GracefulNodeShutdown(
                settings.node().shutdownGrace(), settings.node().shutdownGraceCritical());
        Files.createDirectories(files.pods());
        Files.createDirectories(files.logs());
        cgroups = new PodCgroups(
                CGROUPS,
                settings.cgroupRoot(),
                around.runtime().systemdCgroups(),
                ofAllPods(settings.node().reserved()));
        probes = new ProbeManager(cri, events, around.timer(), executor, around.wake());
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
        List<NodeResourceManager> kinds = new ArrayList<>();
        equipment = new CompositeResourceManager(kinds);
        VolumesModule storage = new VolumesModule(around, this::fail);
        drivers = storage.drivers;
        ContainerModule containers = new ContainerModule(around, cgroups, equipment);
        kinds.addAll(containers.equipment());
        kinds.addAll(storage.equipment());
        // last, for they resolve the names of devices that the others have added
        kinds.addAll(new ResourceManagersModule(around).equipment());
        PodResourceAllocations allocations = new PodResourceAllocations(
                () -> ResourceQuantities.of(around.objects().allocatable()), around.wake(), equipment);
        PodAdmissionCheck admission = new PodAdmissionChain(around, shutdown, pressure, this::makeRoom);
        PodWorkerContext shared = new PodWorkerContext(
                new NodeInfoForPods(
                        settings.nodeName(),
                        settings.nodeAddresses(),
                        around.runtime().name()),
                cri,
                new PodRuntimeStateReader(cri),
                containers.sandboxes,
                containers.hostNames,
                policies.<NetworkPolicyGate>map(enforcer -> enforcer).orElse(NetworkPolicyGate.ELSEWHERE),
                cgroups,
                files,
                storage.volumes,
                containers.images,
                containers.starter,
                new ContainerStopper(cri, events, executor, clock, around.wake()),
                new RestartBackoff(settings.node().longestBackoff()),
                probes,
                events,
                around.activity(),
                admission,
                containers.confinement,
                equipment,
                new PodResizer.Dependencies(allocations, cri, cgroups, containers.resources, events, around.activity()),
                statuses,
                clock);
        workers = new PodWorkers(shared, around.settings().node().mostPods(), executor);
    }

    private void makeRoom(Pod critical, List<Pod> victims) {
        workers.makeRoom(critical, victims);
    }

    private void fail(String uid, NodeResourceManager.Rejection why) {
        workers.fail(uid, why);
    }

    private static PodCgroupLimits ofAllPods(ResourceList reserved) {
        long memory = reserved.get("memory").value();
        return new PodCgroupLimits(
                CpuShareConversions.shares(
                        1000L * MachineInfo.processors() - reserved.get("cpu").milliValue()),
                0,
                memory == 0 ? 0 : Math.max(1, MachineInfo.memoryBytes() - memory));
    }
}
