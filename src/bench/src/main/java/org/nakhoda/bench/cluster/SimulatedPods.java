package org.nakhoda.bench.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.bench.cluster.NodeManifests.PodRef;
import tools.jackson.databind.JsonNode;

/** Makes the requests with which the node agent starts and stops the pods of one node. Containers take no time. Used only on the node's event loop. */
final class SimulatedPods implements ListWatch.Listener {
    /** The agent refreshes a pod's projected volume this often, and reads the root CA once a second or, if its node has a TTL, once an hour. */
    private static final Duration VOLUME_REFRESH = Duration.ofMinutes(1);

    private static final Duration CONFIG_MAP_CACHE = Duration.ofSeconds(1);
    private static final Duration ROOT_CA_TTL = Duration.ofHours(1);

    private final ApiClient api;
    private final NodeManifests manifests;
    private final ClusterProgress progress;
    private final Map<String, PodState> pods = new HashMap<>();
    private final Map<String, Long> rootCaReadNanos = new HashMap<>();
    private CompletableFuture<?> lastEvent = CompletableFuture.completedFuture(null);
    private int started;
    private Duration configMapTtl = CONFIG_MAP_CACHE;

    private static final class PodState {
        final PodRef ref;
        CompletableFuture<?> startup;
        boolean stopping;

        PodState(PodRef ref) {
            this.ref = ref;
        }
    }

    SimulatedPods(ApiClient api, NodeManifests manifests, ClusterProgress progress) {
        this.api = api;
        this.manifests = manifests;
        this.progress = progress;
    }

    @Override
    public void changed(JsonNode object, boolean deleted) {
        JsonNode metadata = object.path("metadata");
        String uid = metadata.path("uid").asString();
        PodState pod = pods.get(uid);
        boolean terminating = deleted || metadata.has("deletionTimestamp");

        if (pod == null && !deleted) {
            pod = new PodState(new PodRef(
                    metadata.path("namespace").asString(),
                    metadata.path("name").asString(),
                    uid,
                    manifests.podAddress(started++)));
            pods.put(uid, pod);
            progress.bound(pod.ref);
            pod.startup = terminating ? CompletableFuture.completedFuture(null) : start(pod);
        }
        if (pod != null && terminating && !pod.stopping) {
            stop(pod);
        }
        if (deleted) {
            pods.remove(uid);
        }
    }

    /** Follows the node's own Node. */
    void nodeChanged(JsonNode node, boolean deleted) {
        long seconds =
                node.at("/metadata/annotations/node.alpha.kubernetes.io~1ttl").asLong(0);
        configMapTtl = seconds > 0 ? ROOT_CA_TTL : CONFIG_MAP_CACHE;
    }

    private CompletableFuture<?> start(PodState pod) {
        PodRef ref = pod.ref;
        return patchStatus(ref, manifests.creating(ref))
                .thenCompose(done -> api.send(
                        "create serviceaccounts/token",
                        "/api/v1/namespaces/" + ref.namespace() + "/serviceaccounts/default/token",
                        NodeManifests.tokenRequest(ref)))
                .thenCompose(done -> refreshVolume(pod))
                .thenCompose(done -> {
                    List.of("Pulled", "Created", "Started").forEach(reason -> recordEvent(ref, reason));
                    return patchStatus(ref, manifests.running(ref));
                })
                .thenAccept(response -> {
                    if (response.ok()) {
                        progress.running(ref);
                    }
                });
    }

    private CompletableFuture<?> refreshVolume(PodState pod) {
        if (pod.stopping) {
            return CompletableFuture.completedFuture(null);
        }
        return readRootCa(pod.ref.namespace())
                .thenRun(() -> api.after(VOLUME_REFRESH, () -> {
                    var unused = refreshVolume(pod);
                }));
    }

    private CompletableFuture<?> readRootCa(String namespace) {
        long now = System.nanoTime();
        Long read = rootCaReadNanos.get(namespace);
        if (read != null && now - read < configMapTtl.toNanos()) {
            return CompletableFuture.completedFuture(null);
        }
        rootCaReadNanos.put(namespace, now);
        return api.send("get configmaps", "/api/v1/namespaces/" + namespace + "/configmaps/kube-root-ca.crt", null);
    }

    private void stop(PodState pod) {
        PodRef ref = pod.ref;
        pod.stopping = true;
        var unused = pod.startup
                .thenCompose(done -> {
                    recordEvent(ref, "Killing");
                    return patchStatus(ref, manifests.terminated(ref));
                })
                .thenCompose(done -> api.send("delete pods", ref.path(), NodeManifests.finalDeletion(ref)))
                .thenRun(() -> progress.removed(ref));
    }

    private CompletableFuture<ApiClient.Response> patchStatus(PodRef pod, String patch) {
        return api.send("patch pods/status", pod.path() + "/status", patch);
    }

    /** A node writes its Events one at a time. */
    private void recordEvent(PodRef pod, String reason) {
        lastEvent = lastEvent.thenCompose(done -> api.send(
                "create events", "/api/v1/namespaces/" + pod.namespace() + "/events", manifests.event(pod, reason)));
    }
}
