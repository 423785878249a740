package org.nakhoda.dist.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.worker.DrainPlan.PodName;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.JoinApiClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Empties a node: no pod comes any more, and those that are there are evicted, each when its PodDisruptionBudget allows it. It
 * gives up only when no pod has left for a long time; the node stays closed then, and the same command goes on.
 */
final class NodeDrainer {
    static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int BUDGET = 429;
    private static final int NOT_FOUND = 404;

    private final NodeOperations nodes;
    private final ProgressReporter progress;
    private final Duration timeout;

    NodeDrainer(NodeOperations nodes, ProgressReporter progress, Duration timeout) {
        this.nodes = nodes;
        this.progress = progress;
        this.timeout = timeout;
    }

    /** @param force whether pods may go that nothing makes anew */
    void run(String node, boolean force) throws UserErrorException, InterruptedException {
        DrainPlan plan = DrainPlan.of(nodes.pods(node));
        if (!plan.lost().isEmpty() && !force) {
            throw new UserErrorException("no controller would recreate these pods: " + names(plan.lost())
                    + ". Delete them manually, or use --force");
        }
        nodes.close(node);
        progress.begin("draining " + node);
        List<PodName> leaving = new ArrayList<>(plan.leaving());
        leaving.addAll(plan.lost());
        leave(leaving);
        progress.done(
                node,
                "drained: " + leaving.size() + " pods evicted"
                        + (plan.staying().isEmpty()
                                ? ""
                                : ", " + plan.staying().size() + " DaemonSet or static pods remain"));
    }

    private void leave(List<PodName> pods) throws UserErrorException, InterruptedException {
        Map<PodName, String> refusals = new LinkedHashMap<>();
        pods.forEach(pod -> refusals.put(pod, ""));
        long moved = System.nanoTime();
        while (!refusals.isEmpty()) {
            int before = refusals.size();
            for (PodName pod : List.copyOf(refusals.keySet())) {
                Optional<String> refusal = evict(pod);
                if (refusal.isEmpty()) {
                    refusals.remove(pod);
                } else {
                    refusals.put(pod, refusal.get());
                }
            }
            if (refusals.size() < before) {
                moved = System.nanoTime();
            }
            if (refusals.isEmpty()) {
                return;
            }
            progress.update(refusals.size() + " pods remaining");
            if (System.nanoTime() - moved >= timeout.toNanos()) {
                throw new UserErrorException("no pod was evicted for " + timeout.toMinutes() + " minutes:\n  "
                        + refusals.entrySet().stream()
                                .map(entry -> entry.getKey() + ": " + entry.getValue())
                                .collect(Collectors.joining("\n  "))
                        + "\nThe node stays cordoned; run the same command again, or `kubectl uncordon` it");
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    /** @return empty once it is gone, else why it is still there */
    private Optional<String> evict(PodName pod) throws UserErrorException, InterruptedException {
        Optional<JsonNode> present = nodes.find(pod.path());
        if (present.isEmpty() || !PodName.of(present.get()).uid().equals(pod.uid())) {
            return Optional.empty();
        }
        if (present.get().path("metadata").has("deletionTimestamp")) {
            return Optional.of("is terminating");
        }
        ObjectNode eviction = Json.object().put("apiVersion", "policy/v1").put("kind", "Eviction");
        eviction.putObject("metadata").put("name", pod.name()).put("namespace", pod.namespace());
        eviction.putObject("deleteOptions").putObject("preconditions").put("uid", pod.uid());
        JoinApiClient.Response response = nodes.send("POST", pod.path() + "/eviction", Optional.of(eviction));
        if (response.ok()) {
            return Optional.of("is terminating");
        }
        if (response.code() == NOT_FOUND) {
            return Optional.empty();
        }
        if (response.code() == BUDGET) {
            return Optional.of(response.message());
        }
        throw new UserErrorException("failed to evict " + pod + ": " + response.message());
    }

    private static String names(List<PodName> pods) {
        return pods.stream().map(PodName::toString).collect(Collectors.joining(", "));
    }
}
