package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import io.prometheus.metrics.model.snapshots.Labels;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.node.cgroup.CgroupStatsReader;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.ContainerStats;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.probe.ProbeCounters;
import org.nakhoda.node.runtime.RunningPod;
import org.nakhoda.node.runtime.RunningPodLister;
import org.nakhoda.node.volume.CsiMountedVolumes;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The endpoints that report the resource usage of the node's containers. Each is made when it is asked for, from lists of the runtime and
 * files of the kernel; only rates of use and the sizes of volumes are worked out beside that, by threads of its own.
 */
public final class StatsEndpoints implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatsEndpoints.class);
    private static final long SAMPLE_SECONDS = 10;
    private static final long COUNT_SECONDS = 60;

    private final Sources sources;
    private final String nodeName;
    private final InstantSource clock;
    private final Instant started;
    private final RunningPodLister running;
    private final NodeStatsCollector meter;
    private final CpuUsageRateTracker rates = new CpuUsageRateTracker();
    private final FileSystemStats disks;
    private final VolumeUsageCollector volumes;
    private final StorageStatsCollector storage;
    private final ScheduledExecutorService background = Executors.newScheduledThreadPool(2, task -> {
        Thread thread = new Thread(task, "stats");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Where figures come from.
     *
     * @param pods of this node, as the API knows them
     */
    public record Sources(
            CriClient cri,
            CgroupStatsReader groups,
            PodCgroups cgroups,
            PodDirectoryLayout files,
            Supplier<Collection<Pod>> pods,
            ProbeCounters probes,
            CsiMountedVolumes drivers,
            AgentMetrics own) {}

    public StatsEndpoints(Sources sources, String nodeName, InstantSource clock) {
        this.sources = sources;
        this.nodeName = nodeName;
        this.clock = clock;
        this.started = clock.instant();
        this.running = new RunningPodLister(sources.cri, sources.pods);
        this.meter = new NodeStatsCollector(sources.groups, sources.cgroups, new ProcFs(Path.of("/proc")));
        this.disks = new FileSystemStats(clock);
        this.volumes = new VolumeUsageCollector(sources.files, disks, sources.drivers, sources.pods);
        this.storage = new StorageStatsCollector(sources.cri, sources.files, disks, volumes);
    }

    public void start() {
        repeat(() -> rates.sample(meter.cpuNanos(), clock.instant()), SAMPLE_SECONDS);
        repeat(volumes::count, COUNT_SECONDS);
    }

    private void repeat(Runnable task, long seconds) {
        background.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (RuntimeException e) {
                        LOG.warn("Failed to collect node statistics, retrying in {} s", seconds, e);
                    }
                },
                0,
                seconds,
                TimeUnit.SECONDS);
    }

    /** {@code /metrics}. */
    public String metrics() {
        List<ContainerStats> stats = sources.cri.containerStats();
        PrometheusText text = new PrometheusText();
        text.gauge("kubelet_running_pods", "Number of running pods.").sample(Labels.EMPTY, (double)
                sources.pods.get().stream().filter(StatsEndpoints::runs).count());
        text.gauge("kubelet_running_containers", "Number of running containers.")
                .sample(Labels.of("container_state", "running"), stats.size());
        PrometheusText.Family cpu =
                text.counter("container_cpu_usage_seconds_total", "CPU time used by the container in seconds.");
        PrometheusText.Family memory =
                text.gauge("container_memory_working_set_bytes", "Working set of the container in bytes.");
        for (ContainerStats container : stats) {
            Labels labels = ResourceMetrics.containerLabels(container);
            cpu.sample(labels, ResourceMetrics.cpuSeconds(container));
            memory.sample(labels, ResourceMetrics.workingSetBytes(container));
        }
        text.gauge("kubelet_node_name", "[ALPHA] The node's name. The count is always 1.")
                .sample(Labels.of("node", nodeName), 1);
        sources.own.write(text, clock.instant());
        VolumeStatsMetrics.write(text, sources.pods.get(), volumes);
        return text + sources.own.registry().scrape();
    }

    /** {@code /metrics/slis}. */
    public String serviceLevelIndicators() {
        return AgentMetrics.serviceLevelIndicators(started);
    }

    private static boolean runs(Pod pod) {
        return pod.getStatus() != null && "Running".equals(pod.getStatus().getPhase());
    }

    /** {@code /metrics/resource}. */
    public String resources() {
        Map<String, Instant> starts = new HashMap<>();
        for (Pod pod : sources.pods.get()) {
            if (pod.getStatus() != null) {
                Stream.concat(
                                pod.getStatus().getInitContainerStatuses().stream(),
                                pod.getStatus().getContainerStatuses().stream())
                        .filter(container -> container.getContainerID() != null
                                && container.getState() != null
                                && container.getState().getRunning() != null)
                        .forEach(container -> Timestamps.parse(
                                        container.getState().getRunning().getStartedAt())
                                .ifPresent(start ->
                                        starts.put(container.getContainerID().replaceFirst("^.*://", ""), start)));
            }
        }
        return ResourceMetrics.of(
                new ResourceMetrics.Node(
                        MachineInfo.cpuSeconds(), MachineInfo.memoryBytes() - MachineInfo.availableMemoryBytes()),
                sources.cri.containerStats(),
                starts,
                clock.instant());
    }

    /** {@code /metrics/cadvisor}. */
    public String cadvisor() {
        PrometheusText text = new PrometheusText();
        MachineMetrics.write(
                text,
                MachineInfo.diskMounts().stream()
                        .flatMap(mount -> disks.holding(mount).stream())
                        .toList());
        ContainerMetrics.write(text, measure(running.list()), MachineInfo.disks());
        return text.toString();
    }

    /** {@code /metrics/probes}. */
    public String probes() {
        return ProbeMetrics.of(sources.probes.counts(), started);
    }

    /** {@code /stats/summary}. */
    public String summary(boolean onlyCpuAndMemory) {
        List<RunningPod> pods = running.list();
        return StatsSummary.of(
                        nodeName,
                        new StatsSummary.Processes(MachineInfo.processLimit(), MachineInfo.processes()),
                        measure(pods),
                        rates,
                        onlyCpuAndMemory ? Optional.empty() : Optional.of(storage.measure(pods)))
                .toString();
    }

    private NodeUsage measure(List<RunningPod> pods) {
        NodeStatsCollector.Host host = new NodeStatsCollector.Host(
                MachineInfo.bootTime(),
                started,
                MachineInfo.memoryBytes(),
                MachineInfo.swapBytes(),
                MachineInfo.swapBytes() - MachineInfo.freeSwapBytes());
        return meter.measure(pods, host, clock.instant());
    }

    @Override
    public void close() {
        background.shutdownNow();
    }
}
