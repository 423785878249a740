package org.nakhoda.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.nakhoda.bench.cluster.LoadScenario;
import org.nakhoda.bench.cluster.LoadWorkload;
import org.nakhoda.bench.measure.Delays;
import org.nakhoda.bench.measure.RequestStats;
import org.nakhoda.bench.measure.ResourceUsage;

/**
 * A whole cluster's work on a control plane without nodes: simulated nodes register, and Deployments are created, left alone for a minute,
 * updated and deleted.
 *
 * <p>Arguments: the kubeconfig file, the number of nodes, and then the control plane's process ids and data directories.
 */
public final class ClusterLoad {
    private static final Duration QUIET = Duration.ofMinutes(1);
    private static final double MB = 1e6;

    private final List<Long> pids;
    private final List<Path> directories;
    private final RequestStats stats = new RequestStats();
    private final Queue<String> latencies = new ConcurrentLinkedQueue<>();
    private Sample previous;

    private record Sample(long nanos, ResourceUsage usage, double ownCpuSeconds, long rejected, long watchBytes) {}

    private ClusterLoad(List<String> measured) {
        this.pids = measured.stream()
                .filter(ClusterLoad::isNumber)
                .map(Long::valueOf)
                .toList();
        this.directories = measured.stream()
                .filter(argument -> !isNumber(argument))
                .map(Path::of)
                .toList();
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 2 || !isNumber(arguments[1])) {
            System.err.println("usage: ClusterLoad KUBECONFIG NODES [PID | DATA-DIRECTORY]...");
            System.exit(2);
        }
        LoadWorkload workload = LoadWorkload.forNodes(Integer.parseInt(arguments[1]));
        ClusterLoad load = new ClusterLoad(Arrays.asList(arguments).subList(2, arguments.length));
        try (Cluster cluster = new Cluster(Path.of(arguments[0]), workload.namespaces())) {
            cluster.describe();
            System.out.println("workload: " + workload);
            try (LoadScenario scenario = new LoadScenario(
                    cluster.client().getConfiguration(),
                    List.of(URI.create(cluster.server())),
                    cluster.token(),
                    workload,
                    load.stats)) {
                // also after a failure or Ctrl-C, for a large run takes hours
                Runtime.getRuntime().addShutdownHook(new Thread(load::printLatencies));
                load.run(scenario);
            } finally {
                cluster.deleteNodes();
            }
        }
    }

    private static boolean isNumber(String argument) {
        return argument.matches("[1-9][0-9]{0,8}");
    }

    private void run(LoadScenario scenario) throws Exception {
        System.out.printf(
                "%n| phase | s | CPU, s | memory, MB | disk, MB | 429 responses | watches, MB | generator's CPU, s |%n|---|---|---|---|---|---|---|---|%n");
        previous = new Sample(System.nanoTime(), new ResourceUsage(0, 0, 0), sample().ownCpuSeconds(), 0, 0);
        report("before the benchmark");
        scenario.registerNodes();
        report("register the nodes");
        scenario.createApplications();
        report("until all pods run");
        scenario.awaitControllers();
        report("until the controllers are done");
        latencies.add("\nUntil the controllers are done:\n" + stats.takeLatencies());
        Thread.sleep(QUIET.toMillis());
        report("a quiet minute");
        Delays startLatency = scenario.startSinglePods(() -> {});
        report("single pods");
        latencies.add("\nThe quiet minute and single pods:\n" + stats.takeLatencies());
        latencies.add("\npod start at 20 pods a second, median / p99 / longest: " + startLatency + "\n");
        scenario.updateApplications();
        report("rolling update");
        scenario.deleteApplications();
        report("deletion");
    }

    private void printLatencies() {
        latencies.forEach(System.out::print);
        System.out.printf("%nThe rest of the run:%n");
        stats.print(System.out);
    }

    private Sample sample() throws IOException {
        double ownCpuSeconds =
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
        return new Sample(
                System.nanoTime(),
                ResourceUsage.of(pids, directories),
                ownCpuSeconds,
                stats.rejected(),
                stats.watchBytes());
    }

    /** Memory and disk are as at the end of the phase. The other results are for the phase alone. */
    private void report(String phase) throws IOException {
        Sample now = sample();
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.0f | %.0f | %d | %.0f | %.1f |%n",
                phase,
                (now.nanos() - previous.nanos()) / 1e9,
                now.usage().cpuSeconds() - previous.usage().cpuSeconds(),
                now.usage().memoryBytes() / MB,
                now.usage().diskBytes() / MB,
                now.rejected() - previous.rejected(),
                (now.watchBytes() - previous.watchBytes()) / MB,
                now.ownCpuSeconds() - previous.ownCpuSeconds());
        previous = now;
    }
}
