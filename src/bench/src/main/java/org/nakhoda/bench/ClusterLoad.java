package org.nakhoda.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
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
                try {
                    load.run(scenario);
                } finally {
                    load.stats.print(System.out);
                }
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
        Thread.sleep(QUIET.toMillis());
        report("a quiet minute");
        Delays startLatency = scenario.startSinglePods(() -> {});
        report("single pods");
        scenario.updateApplications();
        report("rolling update");
        scenario.deleteApplications();
        report("deletion");
        System.out.printf("%npod start at 20 pods a second, median / p99 / longest: %s%n", startLatency);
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
