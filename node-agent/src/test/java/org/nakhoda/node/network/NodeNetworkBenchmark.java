package org.nakhoda.node.network;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.process.HostCommand;

/**
 * Measures the agent's network with real nftables and routes in a large cluster. An endpoint change is in effect when a connection to the
 * cluster IP arrives at a new endpoint. Arguments: Services (at least 1,000), Nodes, single changes. Run it as root with {@code unshare --net
 * --mount}.
 */
public final class NodeNetworkBenchmark {
    private static final int AT_ONCE = 1000;
    /** 5,000 Nodes that report their status every five minutes. */
    private static final int HEARTBEATS_PER_SECOND = 17;

    private static final int PHASE_SECONDS = 10;

    private final ServerSocket endpoints = new ServerSocket(LargeClusterApi.PORT);
    private final Executor executor = Executors.newCachedThreadPool();
    private final int services;
    private final int nodes;
    private final LargeClusterApi api;

    private NodeNetworkBenchmark(int services, int nodes) throws IOException {
        this.services = services;
        this.nodes = nodes;
        this.api = new LargeClusterApi(services, nodes, executor);
        endpoints.setSoTimeout(1000);
    }

    public static void main(String[] arguments) throws Exception {
        if (!HostCommand.run("ip", "-brief", "address", "show", "up").isBlank()
                || Files.readSymbolicLink(Path.of("/proc/self/ns/mnt")).equals(parentsMountNamespace())) {
            throw new IllegalStateException("run this in new namespaces, with unshare --net --mount");
        }
        HostCommand.run("mount", "-t", "tmpfs", "tmpfs", "/run");
        HostCommand.runWithInput("""
                link set lo up
                link add uplink type veth peer name nowhere
                link set uplink up
                link set nowhere up
                address add 198.18.0.1/16 dev uplink
                route add default via 198.18.255.254
                route add local 100.64.0.0/10 dev lo
                """, "ip", "-batch", "-");
        new NodeNetworkBenchmark(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]))
                .run(Integer.parseInt(arguments[2]));
        System.exit(0);
    }

    private static Path parentsMountNamespace() throws IOException {
        return Files.readSymbolicLink(Path.of(
                "/proc/" + ProcessHandle.current().parent().orElseThrow().pid() + "/ns/mnt"));
    }

    private void run(int changes) throws Exception {
        long began = System.nanoTime();
        startAgent();
        awaitEffect(services - 1, 0);
        System.out.printf("start until the first connection: %d ms%n", millisSince(began));
        while (new RouteTableReader().read().size() < nodes) {
            Thread.sleep(500);
        }
        System.out.printf("start until all routes: %d ms%n", millisSince(began));
        Thread.sleep(PHASE_SECONDS * 1000);

        Duration cpu = cpu();
        Thread.sleep(PHASE_SECONDS * 1000);
        System.out.printf("CPU when idle: %d ms/s%n", cpu().minus(cpu).toMillis() / PHASE_SECONDS);
        executor.execute(this::sendHeartbeats);
        cpu = cpu();
        Thread.sleep(PHASE_SECONDS * 1000);
        System.out.printf(
                "CPU with Node heartbeats: %d ms/s%n", cpu().minus(cpu).toMillis() / PHASE_SECONDS);

        singleChanges(changes);
        began = System.nanoTime();
        for (int service = 0; service < AT_ONCE; service++) {
            api.replaceEndpoints(service, 2);
        }
        for (int service = AT_ONCE - 1; service >= 0; service--) {
            awaitEffect(service, 2);
        }
        System.out.printf("%d changes at once: %d ms%n", AT_ONCE, millisSince(began));
        System.gc();
        System.out.printf(
                "live heap: %d MiB%n",
                (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20);
    }

    private void startAgent() throws IOException {
        Settings settings = Settings.of(Map.of(
                "data-dir", Files.createDirectories(Path.of("/run/benchmark")).toString(),
                "node-name", "node-0",
                "node-address", "198.18.0.1",
                "cluster-cidr", "10.128.0.0/10",
                "service-cidr", "10.96.0.0/16"));
        KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl(api.url())
                        .withHttp2Disable(true)
                        .build())
                .build();
        Informers informers = new Informers(client, executor);
        NodeNetwork network = new NodeNetwork(
                settings,
                informers,
                new EventRecorder(client, "kubelet", "node-0", executor, InstantSource.system()),
                executor);
        informers.start();
        informers.synced().thenRun(network::start);
    }

    private void sendHeartbeats() {
        try {
            for (int node = 0; ; node = (node + 1) % nodes) {
                api.heartbeat(node);
                Thread.sleep(1000 / HEARTBEATS_PER_SECOND);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void singleChanges(int changes) throws InterruptedException {
        long[] millis = new long[changes];
        Duration cpu = cpu();
        for (int i = 0; i < changes; i++) {
            long began = System.nanoTime();
            api.replaceEndpoints(i, 1);
            awaitEffect(i, 1);
            millis[i] = millisSince(began);
        }
        Arrays.sort(millis);
        System.out.printf(
                "one change: median %d ms, p99 %d ms, worst %d ms; %d ms of the agent's CPU%n",
                millis[changes / 2],
                millis[(changes * 99 + 99) / 100 - 1],
                millis[changes - 1],
                cpu().minus(cpu).toMillis() / changes);
    }

    private void awaitEffect(int service, int generation) throws InterruptedException {
        while (!endpointOf(service).startsWith(LargeClusterApi.endpointPrefix(generation))) {
            Thread.sleep(10);
        }
    }

    /** Empty if the Service has no rules yet. */
    private String endpointOf(int service) {
        try (Socket client = new Socket()) {
            client.connect(new InetSocketAddress(LargeClusterApi.clusterIp(service), 80), 200);
            try (Socket accepted = endpoints.accept()) {
                return accepted.getLocalAddress().getHostAddress();
            }
        } catch (IOException e) {
            return "";
        }
    }

    /** Of this process, without {@code nft}. */
    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }
}
