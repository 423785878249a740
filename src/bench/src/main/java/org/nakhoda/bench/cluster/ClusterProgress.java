package org.nakhoda.bench.cluster;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import org.nakhoda.bench.cluster.NodeManifests.PodRef;
import org.nakhoda.bench.measure.Delays;
import org.nakhoda.bench.measure.RequestStats;
import tools.jackson.databind.JsonNode;

/** How far the cluster has got: the simulated nodes report their pods, and watches show what the controllers have done. Thread-safe. */
final class ClusterProgress {
    private final Set<String> boundPods = ConcurrentHashMap.newKeySet();
    private final Set<String> runningPods = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> timedPods = new ConcurrentHashMap<>();
    private volatile Delays startLatency = new Delays();
    private final RequestStats stats;

    private final Sum schedulableNodes = new Sum(this::schedulable);
    private final Sum rolledOut = new Sum(ClusterProgress::rolledOutGeneration);
    private final Sum endpoints = new Sum(slice -> slice.path("endpoints").size());
    private final Sum readyEndpoints = new Sum(slice -> (int) slice.path("endpoints")
            .valueStream()
            .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean(true))
            .count());

    /** @param generations the sum of the generations of the Deployments that are completely rolled out */
    record Counts(int nodes, int boundPods, int runningPods, int generations, int endpoints, int readyEndpoints) {}

    /** Adds up one number over the objects of a collection. */
    private static final class Sum implements ListWatch.Listener {
        private final Map<String, Integer> values = new ConcurrentHashMap<>();
        private final ToIntFunction<JsonNode> value;

        Sum(ToIntFunction<JsonNode> value) {
            this.value = value;
        }

        @Override
        public void changed(JsonNode object, boolean deleted) {
            if (deleted) {
                values.remove(uid(object));
            } else {
                values.put(uid(object), value.applyAsInt(object));
            }
        }

        @Override
        public void clear() {
            values.clear();
        }

        int total() {
            return values.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    ClusterProgress(RequestStats stats) {
        this.stats = stats;
    }

    void follow(ApiClient admin) {
        String ours = "?labelSelector=" + LoadWorkload.LABEL;
        admin.follow("/api/v1/nodes" + ours, schedulableNodes).join();
        admin.follow("/apis/apps/v1/deployments" + ours, rolledOut).join();
        admin.follow("/apis/discovery.k8s.io/v1/endpointslices" + ours, new ListWatch.Listener() {
                    @Override
                    public void changed(JsonNode slice, boolean deleted) {
                        endpoints.changed(slice, deleted);
                        readyEndpoints.changed(slice, deleted);
                    }

                    @Override
                    public void clear() {
                        endpoints.clear();
                        readyEndpoints.clear();
                    }
                })
                .join();
    }

    private int schedulable(JsonNode node) {
        boolean tainted = !node.at("/spec/taints").isEmpty();
        if (tainted && schedulableNodes.values.getOrDefault(uid(node), 0) == 1) {
            stats.problem("a ready node was tainted", node.at("/spec/taints").toString());
        }
        return tainted ? 0 : 1;
    }

    private static int rolledOutGeneration(JsonNode deployment) {
        int generation = deployment.at("/metadata/generation").asInt(0);
        int wanted = deployment.at("/spec/replicas").asInt(0);
        JsonNode status = deployment.path("status");
        boolean complete = status.path("observedGeneration").asInt(0) == generation
                && status.path("replicas").asInt(0) == wanted
                && status.path("updatedReplicas").asInt(0) == wanted
                && status.path("availableReplicas").asInt(0) == wanted;
        return complete ? generation : 0;
    }

    private static String uid(JsonNode object) {
        return object.at("/metadata/uid").asString();
    }

    /** Measures the time from now until the pod of this name is reported as running. */
    void timeStartOf(String pod) {
        timedPods.put(pod, System.nanoTime());
    }

    void bound(PodRef pod) {
        boundPods.add(pod.uid());
        stats.bindings().occurred();
    }

    void running(PodRef pod) {
        Long created = timedPods.remove(pod.name());
        if (created != null) {
            startLatency.add(System.nanoTime() - created);
        }
        runningPods.add(pod.uid());
    }

    void removed(PodRef pod) {
        runningPods.remove(pod.uid());
        boundPods.remove(pod.uid());
    }

    /** Those since the last call. */
    Delays takeStartLatency() {
        Delays taken = startLatency;
        startLatency = new Delays();
        return taken;
    }

    Counts counts() {
        return new Counts(
                schedulableNodes.total(),
                boundPods.size(),
                runningPods.size(),
                rolledOut.total(),
                endpoints.total(),
                readyEndpoints.total());
    }
}
