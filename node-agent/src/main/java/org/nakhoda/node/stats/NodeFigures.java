package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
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
import org.nakhoda.node.cgroup.GroupReader;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.cri.Cri;
import org.nakhoda.node.cri.v1.ContainerStats;
import org.nakhoda.node.machine.Machine;
import org.nakhoda.node.probe.ProbeTally;
import org.nakhoda.node.runtime.RunningPod;
import org.nakhoda.node.runtime.RunningPods;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.volume.DriverVolumes;
import org.nakhoda.node.volume.PodFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pages on what the node's containers use. Each is made when it is asked for, from lists of the runtime and files of the
 * kernel; only rates of use and the sizes of volumes are worked out beside that, by threads of its own.
 */
public final class NodeFigures implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeFigures.class);
    private static final long SAMPLE_SECONDS = 10;
    private static final long COUNT_SECONDS = 60;

    private final Sources sources;
    private final String nodeName;
    private final InstantSource clock;
    private final Instant started;
    private final RunningPods running;
    private final NodeMeter meter;
    private final CpuRates rates = new CpuRates();
    private final Disks disks;
    private final VolumeSizes volumes;
    private final StorageMeter storage;
    private final ScheduledExecutorService background = Executors.newScheduledThreadPool(2, task -> {
        Thread thread = new Thread(task, "figures");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Where figures come from.
     *
     * @param pods of this node, as the API knows them
     */
    public record Sources(
            Cri cri,
            GroupReader groups,
            PodCgroups cgroups,
            PodFiles files,
            Supplier<Collection<Pod>> pods,
            ProbeTally probes,
            DriverVolumes drivers,
            AgentMetrics own) {}

    public NodeFigures(Sources sources, String nodeName, InstantSource clock) {
        this.sources = sources;
        this.nodeName = nodeName;
        this.clock = clock;
        this.started = clock.instant();
        this.running = new RunningPods(sources.cri, sources.pods);
        this.meter = new NodeMeter(sources.groups, sources.cgroups, new ProcessFiles(Path.of("/proc")));
        this.disks = new Disks(clock);
        this.volumes = new VolumeSizes(sources.files, disks, sources.drivers, sources.pods);
        this.storage = new StorageMeter(sources.cri, sources.files, disks, volumes);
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
                        LOG.warn("measuring the node failed, trying again in {} s", seconds, e);
                    }
                },
                0,
                seconds,
                TimeUnit.SECONDS);
    }

    /** {@code /metrics}. */
    public String metrics() {
        List<ContainerStats> stats = sources.cri.containerStats();
        StringBuilder text = new StringBuilder();
        text.append("# TYPE kubelet_running_pods gauge\nkubelet_running_pods ")
                .append(sources.pods.get().stream().filter(NodeFigures::runs).count())
                .append("\n"
                        + "# TYPE kubelet_running_containers gauge\n"
                        + "kubelet_running_containers{container_state=\"running\"} ")
                .append(stats.size())
                .append("\n# TYPE container_cpu_usage_seconds_total counter\n");
        stats.forEach(s -> text.append("container_cpu_usage_seconds_total")
                .append(labels(s))
                .append(s.getCpu().getUsageCoreNanoSeconds().getValue() / 1e9)
                .append('\n'));
        text.append("# TYPE container_memory_working_set_bytes gauge\n");
        stats.forEach(s -> text.append("container_memory_working_set_bytes")
                .append(labels(s))
                .append(s.getMemory().getWorkingSetBytes().getValue())
                .append('\n'));
        MetricText more = new MetricText();
        more.gauge("kubelet_node_name", "[ALPHA] The node's name. The count is always 1.")
                .sample(Labels.NONE.with("node", nodeName), 1);
        sources.own.write(more, clock.instant());
        ClaimMetrics.write(more, sources.pods.get(), volumes);
        return text.append(more).toString();
    }

    private static boolean runs(Pod pod) {
        return pod.getStatus() != null && "Running".equals(pod.getStatus().getPhase());
    }

    private static String labels(ContainerStats stats) {
        Map<String, String> labels = stats.getAttributes().getLabelsMap();
        Labels own = Labels.NONE
                .with("container", labels.getOrDefault(RuntimeLabels.CONTAINER_NAME, ""))
                .with("namespace", labels.getOrDefault(RuntimeLabels.POD_NAMESPACE, ""))
                .with("pod", labels.getOrDefault(RuntimeLabels.POD_NAME, ""));
        return "{" + own.text() + "} ";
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
                new ResourceMetrics.Node(Machine.cpuSeconds(), Machine.memoryBytes() - Machine.availableMemoryBytes()),
                sources.cri.containerStats(),
                starts,
                clock.instant());
    }

    /** {@code /metrics/cadvisor}. */
    public String cadvisor() {
        MetricText text = new MetricText();
        MachineMetrics.write(
                text,
                Machine.diskMounts().stream()
                        .flatMap(mount -> disks.holding(mount).stream())
                        .toList());
        ContainerMetrics.write(text, measure(running.list()), Machine.disks());
        return text.toString();
    }

    /** {@code /metrics/probes}. */
    public String probes() {
        return ProbeMetrics.of(sources.probes.counts(), started);
    }

    /** {@code /stats/summary}. */
    public String summary(boolean onlyCpuAndMemory) {
        List<RunningPod> pods = running.list();
        return Summary.of(
                        nodeName,
                        new Summary.Processes(Machine.processLimit(), Machine.processes()),
                        measure(pods),
                        rates,
                        onlyCpuAndMemory ? Optional.empty() : Optional.of(storage.measure(pods)))
                .toString();
    }

    private NodeUsage measure(List<RunningPod> pods) {
        NodeMeter.Host host = new NodeMeter.Host(
                Machine.bootTime(),
                started,
                Machine.memoryBytes(),
                Machine.swapBytes(),
                Machine.swapBytes() - Machine.freeSwapBytes());
        return meter.measure(pods, host, clock.instant());
    }

    @Override
    public void close() {
        background.shutdownNow();
    }
}
