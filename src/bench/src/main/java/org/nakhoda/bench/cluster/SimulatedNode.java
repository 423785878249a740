package org.nakhoda.bench.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Registers a Node, sends its heartbeats and holds its watches, as the node agent does. */
final class SimulatedNode {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final Duration LEASE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration STATUS_INTERVAL = Duration.ofMinutes(5);

    private final ApiClient api;
    private final NodeManifests manifests;
    private final SimulatedPods pods;
    private String uid;

    SimulatedNode(ApiClient api, NodeManifests manifests, ClusterProgress progress) {
        this.api = api;
        this.manifests = manifests;
        this.pods = new SimulatedPods(api, manifests, progress);
    }

    /**
     * Blocks until the node is registered and has listed what it watches.
     *
     * @param watched the collections that it watches beside its own pods
     */
    void start(List<String> watched) {
        uid = api.send("create nodes", "/api/v1/nodes", manifests.node())
                .join()
                .json()
                .at("/metadata/uid")
                .asString();
        String version = resourceVersion(
                api.send("create leases", LEASES, manifests.lease(uid, "")).join());
        api.after(randomPartOf(LEASE_INTERVAL), () -> renewLease(version));
        api.after(randomPartOf(STATUS_INTERVAL), this::reportStatus);
        Stream.concat(
                        Stream.of(
                                api.follow("/api/v1/pods?fieldSelector=spec.nodeName%3D" + manifests.name(), pods),
                                api.follow(
                                        "/api/v1/nodes?fieldSelector=metadata.name%3D" + manifests.name(),
                                        pods::nodeChanged)),
                        watched.stream().map(path -> api.follow(path, ListWatch.DISCARD)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void renewLease(String version) {
        String path = LEASES + "/" + manifests.name();
        var unused = api.send("update leases", path, manifests.lease(uid, version))
                .thenCompose(response -> response.ok()
                        ? CompletableFuture.completedFuture(response)
                        : api.send("get leases", path, null))
                .thenAccept(response -> api.after(
                        LEASE_INTERVAL, () -> renewLease(response.ok() ? resourceVersion(response) : version)));
    }

    private void reportStatus() {
        var unused = api.send(
                        "patch nodes/status",
                        "/api/v1/nodes/" + manifests.name() + "/status",
                        manifests.nodeStatusPatch())
                .thenRun(() -> api.after(STATUS_INTERVAL, this::reportStatus));
    }

    private static String resourceVersion(ApiClient.Response response) {
        return response.json().at("/metadata/resourceVersion").asString();
    }

    private static Duration randomPartOf(Duration interval) {
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(interval.toMillis()));
    }
}
