package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.nakhoda.apiserver.server.ApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestDataDirectory;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.JsonNode;

/**
 * Drives the store's limits with objects of 1 MB that do not compress: {@code StoreLimitsBenchmark WRITES}. Run it with the master's
 * smallest default heap, {@code -Xmx768m -XX:+UseParallelGC -XX:+ExitOnOutOfMemoryError}. It needs 6 GB of disk.
 */
final class StoreLimitsBenchmark {
    private static final PrintStream OUT = System.out;
    private static final Map<String, String> JSON = Map.of("content-type", "application/json");
    private static final String LOUD = "/api/v1/namespaces/loud/configmaps";
    private static final String QUIET = "/api/v1/namespaces/quiet/configmaps";
    private static final int WATCHES = 1000;

    private final Random random = new Random(1);
    private final ApiServer server;
    private final TestClient admin;
    private final Path data;
    private long stepBegun = System.nanoTime();

    private StoreLimitsBenchmark(ApiServer server, Path data) {
        this.server = server;
        this.admin = new TestClient(server::handle);
        this.data = data;
    }

    public static void main(String[] arguments) throws Exception {
        Path data = TestDataDirectory.make();
        ExecutorService executor = Executors.newCachedThreadPool();
        ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
        try (ApiServer server =
                TestDataDirectory.openServer(Settings.of(TestDataDirectory.settings(data)), timer, executor)) {
            server.bootstrap();
            new StoreLimitsBenchmark(server, data).run(Integer.parseInt(arguments[0]));
        } finally {
            executor.shutdownNow();
            timer.shutdownNow();
            TestDataDirectory.delete(data);
        }
    }

    private void run(int writes) throws Exception {
        admin.post("/api/v1/namespaces", "{metadata: {name: loud}}").expect(201);
        admin.post("/api/v1/namespaces", "{metadata: {name: quiet}}").expect(201);
        String first =
                admin.post(QUIET, "{metadata: {name: a}, data: {k: first}}").revision();
        flood(writes);
        report("quiet as of the beginning: "
                + admin.get(QUIET + "/a?asOf=" + first).expect(200).at("/data/k") + ", loud: "
                + admin.get(LOUD + "?asOf=" + first).status());
        int objects = fillMemory();
        Revision full = server.store().revision();
        replay(new Revision(full.value() - objects - 200));
        report("changes: "
                + admin.get("/nakhoda/history/changes?namespace=loud&limit=1000")
                        .expect(200)
                        .path("items")
                        .size() + " items on the first page");
        for (int i = 0; i < objects; i++) {
            admin.delete(LOUD + "/m" + i).expect(200);
        }
        listAsOf(full);
        server.store().backup(OutputStream.nullOutputStream(), "benchmark");
        report("backup");
    }

    private byte[] large(String name) {
        byte[] noise = new byte[750_000];
        random.nextBytes(noise);
        return ("{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"k\":\""
                        + Base64.getEncoder().encodeToString(noise) + "\"}}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private void flood(int writes) throws IOException {
        admin.send("POST", LOUD, JSON, large("a")).expect(201);
        long largest = 0;
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < writes; i++) {
            assertThat(admin.send("PUT", LOUD + "/a", JSON, large("a")).status())
                    .isEqualTo(200);
            long begun = System.nanoTime();
            admin.merge(QUIET + "/a", "{data: {k: v" + i + "}}").expect(200);
            millis.add((System.nanoTime() - begun) / 1_000_000);
            largest = Math.max(largest, server.store().usage().historyBytes());
        }
        millis.sort(null);
        report(writes + " writes: history at most " + (largest >> 20) + " MiB, "
                + server.store().usage().historyTrims() + " trims, data directory "
                + (onDisk() >> 20) + " MiB; the quiet namespace's writes took " + millis.get(writes / 2)
                + " ms (median), "
                + millis.get(writes * 99 / 100) + " (99 %), " + millis.get(writes - 1) + " (longest)");
    }

    private long onDisk() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    private int fillMemory() {
        for (int i = 0; ; i++) {
            TestClient.Answer answer = admin.send("POST", LOUD, JSON, large("m" + i));
            if (answer.status() != 201) {
                admin.post(QUIET, "{metadata: {name: b}}").expect(201);
                report(i + " objects, then " + answer.expect(507).path("message"));
                return i;
            }
        }
    }

    /** Many watches that read one event and stall, and one that reads on. */
    private void replay(Revision after) {
        List<FrameSource> stalled = new ArrayList<>();
        long held = 0;
        for (int i = 0; i < WATCHES; i++) {
            stalled.add(admin.watch(LOUD + "?watch=true&resourceVersion=" + after));
            awaitReady(stalled.get(i));
            held = Math.max(held, server.store().usage().watchBytes());
        }
        FrameSource reader = stalled.get(0);
        long events = 0;
        while (events < 200) {
            awaitReady(reader);
            byte[] piece = reader.poll();
            assertThat(reader.ended()).isFalse();
            events += piece == null ? 0 : 1;
        }
        report(WATCHES + " stalled replays held " + (held >> 20) + " MiB at most; the first then read " + events
                + " events");
        stalled.forEach(FrameSource::close);
    }

    private static void awaitReady(FrameSource watch) {
        Semaphore ready = new Semaphore(0);
        watch.onReady(ready::release);
        ready.acquireUninterruptibly();
    }

    private void listAsOf(Revision revision) {
        int whole = admin.get(LOUD + "?asOf=" + revision).status();
        int items = 0;
        String next = "";
        do {
            JsonNode page = admin.get(LOUD + "?limit=500&asOf=" + revision + "&continue=" + next)
                    .expect(200);
            items += page.path("items").size();
            next = page.at("/metadata/continue").asString("");
        } while (!next.isEmpty());
        report("list as of before their deletion: " + whole + " without a limit, " + items + " objects in pages");
    }

    private void report(String what) {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        OUT.printf(
                "%s [%d s, live heap %d MiB]%n",
                what,
                (System.nanoTime() - stepBegun) / 1_000_000_000,
                (runtime.totalMemory() - runtime.freeMemory()) >> 20);
        stepBegun = System.nanoTime();
    }
}
