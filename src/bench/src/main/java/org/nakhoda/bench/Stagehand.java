package org.nakhoda.bench;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/** Makes and removes what a scheduler is to work on, by the API alone. Nodes have no agents; those of the cluster must take no pods. */
final class Stagehand implements AutoCloseable {
    static final String NAMESPACE = "nakhoda-bench-scheduler";

    /** Beside the first, for pods whose rules select namespaces. */
    static final int OTHER_NAMESPACES = 20;

    private static final String AWAITED = "/api/v1/pods?labelSelector=bench,!stays";
    private static final int IN_FLIGHT = 32;
    private static final int MOST_PAUSES = 150;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final List<String> namespaces = IntStream.range(-1, OTHER_NAMESPACES)
            .mapToObj(number -> number < 0 ? NAMESPACE : NAMESPACE + "-" + number)
            .toList();
    private final Cluster cluster;
    private final H2load h2load;
    private final ExecutorService senders = Executors.newFixedThreadPool(IN_FLIGHT);

    Stagehand(Path kubeconfig) throws IOException {
        this.cluster = new Cluster(kubeconfig, namespaces);
        this.h2load = new H2load(cluster.token());
        cluster.describe();
        // where no controller does it
        namespaces.forEach(
                namespace -> send("POST", in(namespace) + "/serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}"));
    }

    private static String in(String namespace) {
        return "/api/v1/namespaces/" + namespace;
    }

    /** Its nodes and other objects. */
    void prepare(Workload workload) throws Exception {
        int nodes = Workload.size(workload.nodes());
        int first = 0;
        for (Batch batch : workload.nodes()) {
            send(batch, first, nodes);
            first += batch.count();
        }
        for (Batch batch : workload.objects()) {
            send(batch, 0, nodes);
        }
    }

    /** All requests of a batch, side by side. */
    void send(Batch batch, int first, int nodes) throws Exception {
        if (batch.isUniform() && batch.count() >= IN_FLIGHT) {
            // the native program leaves more of the processors to the cluster
            byte[] body = batch.template().getBytes(StandardCharsets.UTF_8);
            if (h2load.run(new H2load.Load(IN_FLIGHT, batch.count()), cluster.server() + batch.path(), body)
                            .failed()
                    > 0) {
                throw new IllegalStateException("creations in " + batch.path() + " were refused");
            }
            return;
        }
        List<Future<?>> all = IntStream.range(first, first + batch.count())
                .<Future<?>>mapToObj(number -> senders.submit(() -> sendOne(batch, number, nodes)))
                .toList();
        for (Future<?> one : all) {
            one.get();
        }
    }

    void sendOne(Batch batch, int number, int nodes) {
        String body = batch.method().equals("DELETE") ? null : Batch.fill(batch.template(), number, nodes);
        send(batch.method(), Batch.fill(batch.path(), number, nodes), body);
    }

    /**
     * Creates pods and waits until all have nodes.
     *
     * @param begun is told when the time begins to count
     */
    Duration place(Batch batch, int first, int nodes, Runnable begun) throws Exception {
        CountDownLatch bound = new CountDownLatch(batch.count());
        String revision = calm();
        var watch = cluster.client()
                .getHttpClient()
                .consumeBytes(
                        request(AWAITED + "&watch=1&fieldSelector=spec.nodeName!%3D&resourceVersion=" + revision)
                                .build(),
                        new Additions(bound))
                .get();
        try {
            watch.body().consume();
            begun.run();
            long begin = System.nanoTime();
            send(batch, first, nodes);
            // Kubernetes ends a watch that falls behind
            await(() -> bound.await(POLL.toMillis(), TimeUnit.MILLISECONDS)
                    || watch.body().done().isDone() && waiting().isEmpty());
            return Duration.ofNanos(System.nanoTime() - begin);
        } finally {
            watch.body().cancel();
        }
    }

    /** Until no pod waits for a node but those that are meant to. */
    void awaitPlaced() throws Exception {
        await(() -> {
            Thread.sleep(POLL.toMillis());
            return waiting().isEmpty();
        });
    }

    private void await(Callable<Boolean> placed) throws Exception {
        long begin = System.nanoTime();
        while (!placed.call()) {
            if (System.nanoTime() - begin > PATIENCE.toNanos()) {
                throw new IllegalStateException("a pod has found no node: " + waiting());
            }
        }
    }

    private JsonNode waiting() {
        return Json.parse(send("GET", AWAITED + "&limit=1&fieldSelector=spec.nodeName%3D", null))
                .path("items");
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
        return Json.parse(send("GET", "/api/v1/pods?limit=1", null))
                .at("/metadata/resourceVersion")
                .asString();
    }

    /** Counts the events that begin as those of the type ADDED do, and parses none: the load shares the processors. */
    private static final class Additions implements AsyncBody.Consumer<List<ByteBuffer>> {
        private static final int FIRST_LETTER = "{\"type\":\"".length();

        private final CountDownLatch count;
        private int column;

        Additions(CountDownLatch count) {
            this.count = count;
        }

        @Override
        public void consume(List<ByteBuffer> buffers, AsyncBody body) {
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

    /** Events, pods, nodes, and the objects of these batches. */
    void clear(List<Batch> objects) throws InterruptedException {
        clearEvents();
        namespaces.forEach(namespace -> send("DELETE", in(namespace) + "/pods?gracePeriodSeconds=0", null));
        objects.forEach(batch -> send("DELETE", batch.path() + "?labelSelector=bench", null));
        send("DELETE", "/api/v1/nodes?labelSelector=bench", null);
    }

    /** Those too that are still to be written. */
    void clearEvents() throws InterruptedException {
        calm();
        send("DELETE", in(NAMESPACE) + "/events", null);
    }

    private HttpRequest.Builder request(String path) {
        return cluster.client().getHttpClient().newHttpRequestBuilder().uri(cluster.server() + path);
    }

    /** What is there already, or gone already, is no fault. */
    private byte[] send(String method, String path, String json) {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        HttpResponse<byte[]> answer = cluster.client()
                .getHttpClient()
                .sendAsync(request(path).method(method, type, json).build(), byte[].class)
                .join();
        int harmless = method.equals("POST") ? HttpURLConnection.HTTP_CONFLICT : HttpURLConnection.HTTP_NOT_FOUND;
        if (!answer.isSuccessful() && answer.code() != harmless) {
            throw new IllegalStateException(
                    method + " " + path + ": " + new String(answer.body(), StandardCharsets.UTF_8));
        }
        return answer.body();
    }

    @Override
    public void close() {
        senders.shutdownNow();
        cluster.close();
    }
}
