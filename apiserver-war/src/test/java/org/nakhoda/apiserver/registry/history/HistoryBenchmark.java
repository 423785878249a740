package org.nakhoda.apiserver.registry.history;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.zip.GZIPOutputStream;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.apiserver.server.ApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestDataDirectory;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints what a long history costs on this machine: {@code HistoryBenchmark WRITES}. Nine of ten writes renew one of 100 Leases;
 * the others are of pods of 2 KB, which 200 ReplicaSets in 20 namespaces make, change three times and delete.
 */
final class HistoryBenchmark {
    private static final int LEASES = 100;
    private static final int SETS = 200;
    private static final int NAMESPACES = 20;
    private static final PrintStream OUT = System.out;
    private static final Catalogue KINDS = BuiltinCatalogue.instance();
    private static final ResourceType POD = KINDS.byKind("", "v1", "Pod").orElseThrow();
    private static final ResourceType SET =
            KINDS.byKind("apps", "v1", "ReplicaSet").orElseThrow();
    private static final ResourceType DEPLOYMENT =
            KINDS.byKind("apps", "v1", "Deployment").orElseThrow();
    private static final ResourceType LEASE =
            KINDS.byKind("coordination.k8s.io", "v1", "Lease").orElseThrow();

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
    private final List<CompletableFuture<WriteOutcome>> underWay = new ArrayList<>();
    private ApiServer server;

    public static void main(String[] arguments) throws Exception {
        Path data = TestDataDirectory.make();
        Path restored = TestDataDirectory.make();
        HistoryBenchmark benchmark = new HistoryBenchmark();
        try {
            benchmark.run(data, restored, Integer.parseInt(arguments[0]));
        } finally {
            benchmark.server.close();
            benchmark.executor.shutdownNow();
            benchmark.timer.shutdownNow();
            TestDataDirectory.delete(data);
            TestDataDirectory.delete(restored);
        }
    }

    private void run(Path data, Path restored, int writes) throws Exception {
        open(data, Map.of());
        timed("start, no history", () -> open(data, Map.of()));
        timed("fill", () -> fill(writes));
        timed("start", () -> open(data, Map.of()));
        ask(writes);
        Path backup = Files.createDirectories(restored.resolve("restore")).resolve("backup.gz");
        timed("backup", () -> {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(backup), 1 << 16)) {
                server.store().backup(out, "benchmark");
            }
        });
        OUT.printf("backup: %d MB%n", Files.size(backup) >> 20);
        timed("start with a restore", () -> open(restored, Map.of()));
        Path keys = Files.writeString(
                data.resolve("encryption.yaml"),
                "{apiVersion: apiserver.config.k8s.io/v1,"
                        + " kind: EncryptionConfiguration, resources: [{resources: [secrets], providers: [{aesgcm: {keys:"
                        + " [{name: k, secret: '" + Base64.getEncoder().encodeToString(new byte[32]) + "'}]}}]}]}");
        open(data, Map.of("encryption-provider-config", keys.toString()));
        timed("look through all for a new key of Secrets", () -> {
            while (server.store().keyStatus().use().rewriting()) {
                Thread.sleep(100);
            }
        });
    }

    private void open(Path data, Map<String, String> more) throws IOException, GeneralSecurityException {
        if (server != null) {
            server.close();
        }
        Map<String, String> settings = new HashMap<>(TestDataDirectory.settings(data));
        settings.putAll(more);
        server = TestDataDirectory.openServer(Settings.of(settings), timer, executor);
    }

    private void fill(int writes) {
        for (int set = 0; set < SETS; set++) {
            write(DEPLOYMENT, object("ns" + set % NAMESPACES, "app" + set), false);
            write(SET, owned(object("ns" + set % NAMESPACES, "set" + set), DEPLOYMENT, "app" + set), false);
        }
        for (int round = 0; round < writes / (LEASES + 11); round++) {
            for (int lease = 0; lease < LEASES; lease++) {
                ObjectNode object = object("leases", "node" + lease);
                object.withObjectProperty("metadata").putObject("annotations").put("filler", "x".repeat(350));
                object.putObject("spec")
                        .put("renewTime", Instant.ofEpochSecond(round).toString());
                write(LEASE, object, false);
            }
            for (int pod = round / 5 * 11; pod < round / 5 * 11 + 11; pod++) {
                ObjectNode object = owned(object("ns" + pod % NAMESPACES, "pod" + pod), SET, "set" + pod % SETS);
                object.putObject("spec")
                        .putArray("containers")
                        .addObject()
                        .put("name", "c")
                        .put("image", "x".repeat(1500));
                object.putObject("status").put("message", "round " + round);
                write(POD, object, round % 5 == 4);
            }
            underWay.forEach(CompletableFuture::join);
            underWay.clear();
        }
    }

    private static ObjectNode object(String namespace, String name) {
        ObjectNode object = Json.object();
        object.putObject("metadata")
                .put("namespace", namespace)
                .put("name", name)
                .put("uid", name);
        return object;
    }

    private static ObjectNode owned(ObjectNode object, ResourceType type, String owner) {
        object.withObjectProperty("metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", type.apiVersion())
                .put("kind", type.kind())
                .put("name", owner)
                .put("uid", owner);
        return object;
    }

    private void write(ResourceType type, ObjectNode object, boolean delete) {
        ResourceKey key = new ResourceKey(
                type.resource(),
                object.at("/metadata/namespace").asString(),
                object.at("/metadata/name").asString());
        EncodedDocument document = CanonicalEncoder.encode(type, object);
        WriteOriginIndexer origins = new WriteOriginIndexer(KINDS, type, "system:node:somewhere", "benchmark");
        underWay.add(server.store()
                .commit(server.store()
                        .get(key)
                        .<Write>map(old -> delete
                                ? new Write.Delete(key, old.revision(), document, origins.ofDeletion(object))
                                : new Write.Update(
                                        key,
                                        old.revision(),
                                        document,
                                        origins.ofChange(
                                                Json.parseRepeating(old.json()), Json.parseRepeating(document.json()))))
                        .orElseGet(() -> new Write.Create(key, document, origins.of(object)))));
    }

    private void ask(int writes) {
        TestClient admin = new TestClient(server::handle);
        String changes = "/nakhoda/history/changes?";
        String early = "asOf=" + writes / 100;
        String time = admin.get(changes + "limit=1&before=" + writes / 100)
                .expect(200)
                .at("/items/0/time")
                .asString();
        String app = "group=apps&resource=deployments&namespace=ns7&name=app7";
        String leases = "/apis/coordination.k8s.io/v1/namespaces/leases/leases";
        for (String uri : List.of(
                changes + app,
                changes + app + "&tree=true",
                changes + "namespace=ns7",
                changes + "namespace=leases",
                changes + "group=coordination.k8s.io&resource=leases&namespace=leases&name=node7",
                changes,
                changes + "what=restart",
                "/nakhoda/history/difference?resource=pods&namespace=ns7&name=pod7",
                leases + "/node7?" + early,
                leases + "/node7?asOf=" + time,
                "/api/v1/pods?" + early,
                leases + "?" + early)) {
            long[] millis = new long[7];
            for (int i = 0; i < millis.length; i++) {
                long begin = System.nanoTime();
                admin.get(uri).expect(200);
                millis[i] = (System.nanoTime() - begin) / 1_000_000;
            }
            OUT.printf(
                    "%s: first %d ms, median %d ms, %d items%n",
                    uri,
                    millis[0],
                    Arrays.stream(millis).sorted().toArray()[millis.length / 2],
                    admin.get(uri).json().path("items").size());
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private static void timed(String what, Step step) throws Exception {
        long begin = System.nanoTime();
        step.run();
        OUT.printf("%s: %d ms%n", what, (System.nanoTime() - begin) / 1_000_000);
    }
}
