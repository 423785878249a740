package org.nakhoda.it.access;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.it.cluster.ApiCaller;
import org.nakhoda.it.cluster.Eventually;

/** Checks that every master rejects a removed worker's certificate and ends the watches that were opened with it. */
final class RemovalCheck {
    /** The timeout is far longer than the test waits, so only the removal can end the watch. */
    private static final String WATCH = "/api/v1/services?watch=true&timeoutSeconds=3000";

    private final List<String> masters;
    private final ApiCaller worker;
    private final Map<String, CompletableFuture<Void>> watches = new LinkedHashMap<>();

    RemovalCheck(List<String> masters, ApiCaller worker) {
        this.masters = masters;
        this.worker = worker;
    }

    /** Before the removal. */
    List<String> openWatches() {
        List<String> violations = new ArrayList<>();
        for (String master : masters) {
            HttpResponse<InputStream> response = worker.at(master).open("GET", WATCH, "");
            if (response.statusCode() != 200) {
                violations.add(master + " responds to the worker's watch with " + response.statusCode());
            }
            watches.put(master, CompletableFuture.runAsync(() -> drain(response.body()), task -> {
                Thread reader = new Thread(task, "watch at " + master);
                reader.setDaemon(true);
                reader.start();
            }));
        }
        return violations;
    }

    private static void drain(InputStream watch) {
        try (watch) {
            watch.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // a closed connection ends the watch as well
        }
    }

    /** After the removal. */
    List<String> violations() {
        try {
            Eventually.eventually(() -> masters.forEach(this::requireRejected));
            return List.of();
        } catch (AssertionError e) {
            return List.of(e.getMessage());
        }
    }

    private void requireRejected(String master) {
        if (!watches.get(master).isDone()) {
            throw new AssertionError("the removed worker's watch is still open at " + master);
        }
        for (ApiCaller.Response response : List.of(
                worker.at(master).get("/api/v1/services"),
                worker.at(master).send("POST", "/api/v1/namespaces/team-a/events?dryRun=All", "{}"))) {
            if (response.code() != 401) {
                throw new AssertionError(master + " responds to the removed worker with " + response);
            }
        }
    }
}
