package org.nakhoda.bench;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.nakhoda.bench.cluster.LoadScenario;
import org.nakhoda.bench.cluster.LoadWorkload;
import org.nakhoda.bench.measure.Delays;
import org.nakhoda.bench.measure.RequestStats;

/**
 * Kills the leader while simulated nodes, spread over all masters, send heartbeats and start 20 pods a second.
 *
 * <p>Arguments: a follower's kubeconfig file, the number of nodes, and the ids of the processes to kill.
 */
public final class FailoverLoad {

    private FailoverLoad() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 3) {
            System.err.println("usage: FailoverLoad FOLLOWER-KUBECONFIG NODES LEADER-PID...");
            System.exit(2);
        }
        List<ProcessHandle> leader = Arrays.stream(arguments, 2, arguments.length)
                .map(pid -> ProcessHandle.of(Long.parseLong(pid))
                        .orElseThrow(() -> new IllegalArgumentException("there is no process " + pid)))
                .toList();
        LoadWorkload workload = LoadWorkload.forNodes(Integer.parseInt(arguments[1]));
        RequestStats stats = new RequestStats();
        try (Cluster cluster = new Cluster(Path.of(arguments[0]), workload.namespaces())) {
            cluster.describe();
            try (LoadScenario scenario = new LoadScenario(
                    cluster.client().getConfiguration(), cluster.masters(), cluster.token(), workload, stats)) {
                scenario.registerNodes();
                System.out.printf(
                        "%n| leader | longest time without a write, ms | without a binding, ms | lists | pod start, median / p99 / longest |%n|---|---|---|---|---|%n");
                measure("alive, cold", scenario, stats, () -> {});
                measure("alive", scenario, stats, () -> {});
                measure("killed", scenario, stats, () -> leader.forEach(ProcessHandle::destroyForcibly));
            } finally {
                stats.print(System.out);
                cluster.deleteNodes();
            }
        }
    }

    private static void measure(String name, LoadScenario scenario, RequestStats stats, Runnable fault)
            throws InterruptedException, ExecutionException {
        long lists = stats.lists();
        stats.writes().restart();
        stats.bindings().restart();
        Delays starts = scenario.startSinglePods(fault);
        System.out.printf(
                "| %s | %d | %d | %d | %s |%n",
                name,
                stats.writes().restart().toMillis(),
                stats.bindings().restart().toMillis(),
                stats.lists() - lists,
                starts);
    }
}
