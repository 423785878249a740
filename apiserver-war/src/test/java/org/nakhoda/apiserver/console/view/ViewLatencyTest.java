package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;

/** Prints how long views take with {@code -Dpods=10000}: in 20 namespaces, on 100 nodes, every fiftieth one crashing. */
@EnabledIfSystemProperty(named = "pods", matches = "\\d+")
class ViewLatencyTest {
    private static final int PODS = Integer.getInteger("pods", 0);
    private static final int ROUNDS = 60;
    private static final String ROWS = "rows?version=v1&resource=pods";

    private final TestClient admin = SharedApiServer.admin();
    private final List<String> namespaces =
            Stream.generate(SharedApiServer::namespace).limit(20).toList();

    @Test
    void views_of_many_pods() throws Exception {
        for (int node = 0; node < 100; node++) {
            admin.post("/api/v1/nodes", "{metadata: {name: node-" + node + "}}").expect(201);
        }
        List<Callable<Object>> writes = IntStream.range(0, PODS)
                .mapToObj(pod -> Executors.callable(() -> make(pod)))
                .toList();
        ExecutorService writers = Executors.newFixedThreadPool(24);
        for (Future<Object> written : writers.invokeAll(writes)) {
            written.get();
        }
        writers.shutdown();
        System.out.println("a pod has " + admin.get(path(1)).bytes().length + " bytes");
        long before = heap();
        for (String view : List.of(
                ROWS,
                ROWS + "&sort=Restarts&order=desc",
                ROWS + "&sort=Age&q=web+running",
                ROWS + "&sort=Name&limit=500",
                "overview",
                "search?q=web",
                "search?q=10.1.7.",
                "related?version=v1&resource=pods&name=" + name(0) + "&namespace=" + namespaces.get(0))) {
            measure(view);
        }
        System.out.println("kept: " + (heap() - before) / 1_000_000 + " MB");
        assertThat(admin.get("/nakhoda/views/" + ROWS).expect(200).path("total").asInt())
                .isGreaterThanOrEqualTo(PODS);
    }

    /** A pod changes before each round. */
    private void measure(String view) {
        long[] wall = new long[ROUNDS];
        long[] cpu = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            admin.merge(path(round), "{metadata: {labels: {round: r" + System.nanoTime() + "}}}")
                    .expect(200);
            long began = System.nanoTime();
            long used = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            assertThat(admin.get("/nakhoda/views/" + view).status()).isEqualTo(200);
            cpu[round] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - used;
            wall[round] = System.nanoTime() - began;
        }
        System.out.printf(
                "%s: first %d ms (processor %d), then median %.1f ms (processor %.1f)%n",
                view, wall[0] / 1_000_000, cpu[0] / 1_000_000, median(wall), median(cpu));
    }

    private static double median(long[] nanos) {
        return Arrays.stream(nanos).sorted().toArray()[nanos.length / 2] / 1e6;
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static String name(int pod) {
        return "web-" + Integer.toHexString(pod * 0x9E3779B1);
    }

    private String collection(int pod) {
        return "/api/v1/namespaces/" + namespaces.get(pod % namespaces.size()) + "/pods";
    }

    private String path(int pod) {
        return collection(pod) + "/" + name(pod);
    }

    private void make(int pod) {
        admin.post(collection(pod), """
                        {metadata: {name: %s, labels: {app: web, tier: front}}, spec: {nodeName: node-%d, containers:
                          [{name: main, image: 'registry.test/web:1', resources: {requests: {cpu: 10m, memory: 16Mi}}}]}}""".formatted(name(pod), pod % 100)).expect(201);
        boolean crashes = pod % 50 == 0;
        admin.merge(path(pod) + "/status", """
                        {status: {phase: Running, podIP: 10.1.%d.%d, conditions: [{type: Ready, status: '%s'}], containerStatuses:
                          [{name: main, image: i, imageID: i, ready: %s, restartCount: %d, state: {%s}}]}}""".formatted(
                                pod / 250,
                                pod % 250 + 1,
                                crashes ? "False" : "True",
                                !crashes,
                                pod % 7,
                                crashes ? "waiting: {reason: CrashLoopBackOff}" : "running: {}"))
                .expect(200);
    }
}
