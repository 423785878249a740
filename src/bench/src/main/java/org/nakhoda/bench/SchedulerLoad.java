package org.nakhoda.bench;

import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.nakhoda.api.json.Json;

/**
 * The workloads of Kubernetes' scheduler benchmark, by the API alone: against any cluster whose own nodes take no pods. The nodes that
 * it makes have no agents. Measured is the time from the creation of the first pod until the watch has shown the last one bound.
 *
 * <p>Arguments: the kubeconfig file; how many nodes, 1,000 unless named; which workloads, as a regular expression; how often.
 */
public final class SchedulerLoad {
    private static final String NAMESPACE = "nakhoda-bench-scheduler";
    private static final String PODS = "/api/v1/namespaces/" + NAMESPACE + "/pods";
    private static final int IN_FLIGHT = 32;
    private static final int MOST_PAUSES = 50;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Cluster cluster;
    private final H2load h2load;
    private final ExecutorService senders = Executors.newFixedThreadPool(IN_FLIGHT);

    private SchedulerLoad(Cluster cluster) {
        this.cluster = cluster;
        this.h2load = new H2load(cluster.token());
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length == 0) {
            System.err.println("usage: SchedulerLoad KUBECONFIG [NODES [WORKLOADS [TIMES]]]");
            return;
        }
        double share = (arguments.length > 1 ? Double.parseDouble(arguments[1]) : 1000) / Workload.NODES;
        Pattern chosen = Pattern.compile(arguments.length > 2 ? arguments[2] : "");
        int times = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 1;
        try (Cluster cluster = new Cluster(Path.of(arguments[0]), List.of(NAMESPACE))) {
            cluster.describe();
            SchedulerLoad load = new SchedulerLoad(cluster);
            try {
                load.prepare();
                System.out.printf(
                        "%n| workload | nodes | pods before | pods measured | pods a second |%n|---|---|---|---|---|%n");
                for (Workload workload : Workload.all(share, NAMESPACE)) {
                    for (int time = 0;
                            time < times && chosen.matcher(workload.name()).find();
                            time++) {
                        load.run(workload);
                    }
                }
            } finally {
                load.senders.shutdownNow();
            }
        }
    }

    /** Where no controller does it. */
    private void prepare() {
        send("POST", "/api/v1/namespaces/" + NAMESPACE + "/serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
    }

    private void run(Workload workload) throws Exception {
        int nodes = workload.nodes().stream().mapToInt(Workload.Batch::count).sum();
        try {
            int first = 0;
            for (Workload.Batch batch : workload.nodes()) {
                create(batch, first, nodes);
                first += batch.count();
            }
            for (Workload.Batch batch : workload.objects()) {
                create(batch, 0, nodes);
            }
            for (Workload.Batch batch : workload.before()) {
                if (batch.template().contains("\"stays\"")) {
                    create(batch, 0, nodes);
                } else {
                    place(batch, nodes);
                }
            }
            Duration taken = place(workload.measured(), nodes);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %d | %d | %d | %.0f |%n",
                    workload.name(),
                    nodes,
                    workload.before().stream().mapToInt(Workload.Batch::count).sum(),
                    workload.measured().count(),
                    workload.measured().count() * 1e9 / taken.toNanos());
        } finally {
            send("DELETE", PODS + "?gracePeriodSeconds=0", null);
            workload.objects().forEach(batch -> send("DELETE", batch.path() + "?labelSelector=bench", null));
            send("DELETE", "/api/v1/nodes?labelSelector=bench", null);
        }
    }

    /** Creates pods and waits until all have nodes. */
    private Duration place(Workload.Batch batch, int nodes) throws Exception {
        CountDownLatch bound = new CountDownLatch(batch.count());
        String revision = calm();
        var watch = cluster.client()
                .getHttpClient()
                .consumeBytes(
                        request(PODS + "?watch=1&fieldSelector=spec.nodeName!%3D&resourceVersion=" + revision)
                                .build(),
                        new Additions(bound))
                .get();
        try {
            watch.body().consume();
            long begin = System.nanoTime();
            create(batch, 0, nodes);
            while (!bound.await(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                // Kubernetes ends a watch that falls behind
                if (watch.body().done().isDone() && noneWaits()) {
                    break;
                }
                if (System.nanoTime() - begin > PATIENCE.toNanos()) {
                    throw new IllegalStateException(bound.getCount() + " pods have found no node");
                }
            }
            return Duration.ofNanos(System.nanoTime() - begin);
        } finally {
            watch.body().cancel();
        }
    }

    private boolean noneWaits() {
        return Json.parse(send("GET", PODS + "?limit=1&fieldSelector=spec.nodeName%3D&labelSelector=!stays", null))
                .path("items")
                .isEmpty();
    }

    /** Waits, but not for long, until controllers have seen to what was made before. */
    private String calm() throws InterruptedException {
        String before = "";
        String revision = revision();
        for (int pause = 0; pause < MOST_PAUSES && !revision.equals(before); pause++) {
            Thread.sleep(PAUSE.toMillis());
            before = revision;
            revision = revision();
        }
        return revision;
    }

    private String revision() {
        return Json.parse(send("GET", PODS + "?limit=1", null))
                .at("/metadata/resourceVersion")
                .asString();
    }

    /** Counts the events that begin as those of the type ADDED do, and parses none: the load shares the processors. */
    private static final class Additions
            implements io.fabric8.kubernetes.client.http.AsyncBody.Consumer<List<ByteBuffer>> {
        private static final int FIRST_LETTER = "{\"type\":\"".length();

        private final CountDownLatch count;
        private int column;

        Additions(CountDownLatch count) {
            this.count = count;
        }

        @Override
        public void consume(List<ByteBuffer> buffers, io.fabric8.kubernetes.client.http.AsyncBody body) {
            for (ByteBuffer buffer : buffers) {
                while (buffer.hasRemaining()) {
                    byte next = buffer.get();
                    if (column == FIRST_LETTER && next == 'A') {
                        count.countDown();
                    }
                    column = next == '\n' ? 0 : column + 1;
                }
            }
            body.consume();
        }
    }

    private void create(Workload.Batch batch, int first, int nodes) throws Exception {
        if (!batch.template().contains("$") && batch.count() >= IN_FLIGHT) {
            // all alike: the native program leaves more of the processors to the cluster
            byte[] body = batch.template().getBytes(StandardCharsets.UTF_8);
            if (h2load.run(new H2load.Load(IN_FLIGHT, batch.count()), cluster.server() + batch.path(), body)
                            .failed()
                    > 0) {
                throw new IllegalStateException("creations in " + batch.path() + " were refused");
            }
            return;
        }
        List<Future<?>> all = IntStream.range(first, first + batch.count())
                .<Future<?>>mapToObj(
                        number -> senders.submit(() -> send("POST", batch.path(), batch.object(number, nodes))))
                .toList();
        for (Future<?> one : all) {
            one.get();
        }
    }

    private io.fabric8.kubernetes.client.http.HttpRequest.Builder request(String path) {
        return cluster.client().getHttpClient().newHttpRequestBuilder().uri(cluster.server() + path);
    }

    /** What is there already is no fault. */
    private byte[] send(String method, String path, String json) {
        HttpResponse<byte[]> answer = cluster.client()
                .getHttpClient()
                .sendAsync(
                        request(path).method(method, "application/json", json).build(), byte[].class)
                .join();
        if (!answer.isSuccessful() && answer.code() != HttpURLConnection.HTTP_CONFLICT) {
            throw new IllegalStateException(
                    method + " " + path + ": " + new String(answer.body(), StandardCharsets.UTF_8));
        }
        return answer.body();
    }
}
