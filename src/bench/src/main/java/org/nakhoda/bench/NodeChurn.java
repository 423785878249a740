package org.nakhoda.bench;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A node runs 100 pods with probes and volumes, of which the oldest is replaced every two seconds. Fails if what the agent keeps in memory
 * still grows in the second half.
 *
 * <p>Arguments: the kubeconfig file of a cluster of one node; the process id of its agent; how many minutes, 30 unless named.
 */
public final class NodeChurn {
    private static final String NAMESPACE = "bench-node";
    private static final int PODS = 100;
    private static final int SAMPLES = 10;
    private static final double MOST_GROWTH = 1.05;
    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final double MIB = 1 << 20;

    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pod-%d"}, "spec": {"terminationGracePeriodSeconds": 1,
              "containers": [{"name": "web", "image": "localhost/nakhoda/demo:1", "command": ["httpd", "-f", "-p", "8080"],
                "readinessProbe": {"tcpSocket": {"port": 8080}},
                "volumeMounts": [{"name": "config", "mountPath": "/c"}, {"name": "disk", "mountPath": "/d"}]}],
              "volumes": [{"name": "config", "configMap": {"name": "kube-root-ca.crt"}}, {"name": "disk", "emptyDir": {}}]}}
            """;

    private final KubernetesClient client;
    private int made;

    private NodeChurn(KubernetesClient client) {
        this.client = client;
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 2) {
            System.err.println("usage: NodeChurn KUBECONFIG AGENT-PID [MINUTES]");
            return;
        }
        Duration whole = Duration.ofMinutes(arguments.length > 2 ? Long.parseLong(arguments[2]) : 30);
        try (Cluster cluster = new Cluster(Path.of(arguments[0]), List.of(NAMESPACE))) {
            cluster.describe();
            cluster.client()
                    .serviceAccounts()
                    .inNamespace(NAMESPACE)
                    .withName("default")
                    .waitUntilCondition(Objects::nonNull, 1, TimeUnit.MINUTES);
            new NodeChurn(cluster.client()).run(whole, arguments[1]);
        }
    }

    private void run(Duration whole, String agent) throws IOException, InterruptedException {
        while (made < PODS) {
            make();
        }
        System.out.printf("%n| minute | pods so far | resident, MiB | live heap, MiB |%n|---|---|---|---|%n");
        long begin = System.nanoTime();
        long[] heap = new long[SAMPLES];
        for (int sample = 0; sample < SAMPLES; sample++) {
            while (System.nanoTime() - begin < whole.toNanos() / SAMPLES * (sample + 1)) {
                round();
            }
            long resident = Memory.resident(agent);
            heap[sample] = Memory.liveHeap(agent);
            System.out.printf(
                    Locale.ROOT,
                    "| %.0f | %d | %.0f | %.1f |%n",
                    (System.nanoTime() - begin) / 60e9,
                    made,
                    resident / MIB,
                    heap[sample] / MIB);
        }
        if (heap[SAMPLES - 1] > MOST_GROWTH * heap[SAMPLES / 2 - 1]) {
            throw new IllegalStateException("the agent's memory grows");
        }
    }

    private void round() throws InterruptedException {
        long begin = System.nanoTime();
        PodResource oldest = client.pods().inNamespace(NAMESPACE).withName("pod-" + (made - PODS));
        oldest.waitUntilReady(5, TimeUnit.MINUTES);
        oldest.delete();
        make();
        TimeUnit.NANOSECONDS.sleep(ROUND.toNanos() - (System.nanoTime() - begin));
    }

    private void make() {
        Pod pod = client.getKubernetesSerialization().unmarshal(POD.formatted(made++), Pod.class);
        client.pods().inNamespace(NAMESPACE).resource(pod).create();
    }
}
