package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.pod.Amounts;
import org.nakhoda.node.cgroup.CpuUnits;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.cgroup.PodLimits;
import org.nakhoda.node.container.Confinement;
import org.nakhoda.node.container.ContainerConfigs;
import org.nakhoda.node.container.ContainerStarter;
import org.nakhoda.node.container.ContainerStops;
import org.nakhoda.node.container.LinuxResources;
import org.nakhoda.node.container.RestartBackoff;
import org.nakhoda.node.container.SecurityContexts;
import org.nakhoda.node.cri.Cri;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.eviction.Pressure;
import org.nakhoda.node.image.ImagePuller;
import org.nakhoda.node.objects.ApiObjects;
import org.nakhoda.node.pod.NodeAdmission;
import org.nakhoda.node.pod.NodeIdentity;
import org.nakhoda.node.pod.PodIsolation;
import org.nakhoda.node.pod.PodServices;
import org.nakhoda.node.pod.PodWorkers;
import org.nakhoda.node.pod.StatusSink;
import org.nakhoda.node.policy.PolicyEnforcer;
import org.nakhoda.node.probe.Probes;
import org.nakhoda.node.registration.Machine;
import org.nakhoda.node.resize.Allocations;
import org.nakhoda.node.resize.Resize;
import org.nakhoda.node.runtime.RuntimeReader;
import org.nakhoda.node.sandbox.HostNames;
import org.nakhoda.node.sandbox.NameResolution;
import org.nakhoda.node.sandbox.Sandboxes;
import org.nakhoda.node.status.PodFacts;
import org.nakhoda.node.volume.PodFiles;
import org.nakhoda.node.volume.Volumes;

/** What the loops of pods work with. Images, probes and stops wake the loops, which are made last. */
final class PodParts {
    static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    final PodFiles files;
    final Pressure pressure;
    final PodCgroups cgroups;
    final Probes probes;
    final Optional<PolicyEnforcer> policies;
    final PodWorkers workers;

    private volatile PodWorkers woken;

    /** What the agent's process has for all its parts. */
    record Process(Settings settings, InstantSource clock, ExecutorService executor, ScheduledExecutorService timer) {}

    PodParts(
            Process process,
            Cri cri,
            RuntimeFacts runtime,
            ApiObjects objects,
            EventRecorder recorder,
            StatusSink statuses,
            KubernetesClient client,
            Informers informers,
            Informer<Pod> ownPods,
            Supplier<Optional<Node>> node)
            throws IOException {
        Settings settings = process.settings;
        InstantSource clock = process.clock;
        ExecutorService executor = process.executor;
        files = PodFiles.under(settings.dataDir());
        pressure = new Pressure(clock);
        Files.createDirectories(files.pods());
        Files.createDirectories(files.logs());
        PodEvents events = PodEvents.recordedBy(recorder);
        cgroups = new PodCgroups(
                CGROUPS,
                settings.cgroupRoot(),
                runtime.systemdCgroups(),
                ofAllPods(settings.node().reserved()));
        probes = new Probes(cri, events, process.timer, executor, this::wake);
        policies = settings.networkPolicies()
                ? Optional.of(new PolicyEnforcer(settings.nodeName(), client, informers, ownPods, this::wake, executor))
                : Optional.empty();
        SecurityContexts security = new SecurityContexts(files.node().resolve("seccomp"));
        HostNames hostNames = new HostNames(settings.nodeName(), settings.clusterDomain());
        NameResolution resolution =
                new NameResolution(settings.dnsServiceAddress(), settings.clusterDomain(), Path.of("/etc/resolv.conf"));
        ImagePuller images = new ImagePuller(cri, objects, executor, clock, this::wake);
        LinuxResources resources = new LinuxResources(Machine.memoryBytes(), cgroups.unified());
        ContainerConfigs configs = new ContainerConfigs(files, objects, security, resources);
        Allocations allocations = new Allocations(() -> Amounts.of(objects.allocatable()), this::wake);
        NodeAdmission admission = pod -> pressure.refusal(pod)
                .map(why -> new PodFacts.Failure(PodFacts.Failure.EVICTED, "Pod was rejected: " + why))
                .or(() -> NodeAdmission.check(pod, node.get(), woken.active()));
        PodServices shared = new PodServices(
                new NodeIdentity(settings.nodeName(), settings.nodeAddresses(), runtime.name()),
                cri,
                new RuntimeReader(cri),
                new Sandboxes(cri, files, hostNames, resolution, security, objects::handler),
                hostNames,
                policies.<PodIsolation>map(enforcer -> enforcer).orElse(PodIsolation.ELSEWHERE),
                cgroups,
                files,
                new Volumes(files, objects, node),
                images,
                new ContainerStarter(cri, images, configs, events, executor),
                new ContainerStops(cri, events, executor, clock, this::wake),
                new RestartBackoff(),
                probes,
                events,
                admission,
                Confinement.ofThisMachine(),
                new Resize.Means(allocations, cri, cgroups, resources, events),
                statuses,
                clock);
        workers = new PodWorkers(shared, executor);
        woken = workers;
    }

    private static PodLimits ofAllPods(ResourceList reserved) {
        long memory = reserved.get("memory").value();
        return new PodLimits(
                CpuUnits.shares(
                        1000L * Machine.processors() - reserved.get("cpu").milliValue()),
                0,
                memory == 0 ? 0 : Math.max(1, Machine.memoryBytes() - memory));
    }

    private void wake(String uid) {
        woken.wake(uid);
    }
}
