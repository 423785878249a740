package org.nakhoda.controllers.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.prometheus.metrics.core.metrics.Counter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Detects nodes whose heartbeats have stopped, sets their conditions to Unknown, and taints nodes by their conditions. The grace
 * period is measured with this process's clock from the last heartbeat that it has seen, because the nodes' clocks may differ.
 */
public final class NodeLifecycleController implements Reconciler<ObjectName> {
    /** Kubernetes' node monitor grace period. */
    static final Duration GRACE = Duration.ofSeconds(40);

    private static final String LEASES = "kube-node-lease";
    private static final String BY_READINESS = "readiness";

    /** The latest heartbeat in a node's status, and when this process first saw it. */
    private record Heartbeat(String timestamps, Instant seen) {}

    private final Map<ObjectName, Heartbeat> heartbeats = new ConcurrentHashMap<>();
    /** When this process saw the latest renewal of each node's Lease. */
    private final Map<ObjectName, Instant> renewals = new ConcurrentHashMap<>();

    /** The renewal time that the API last showed for each node that seemed overdue. */
    private final Map<ObjectName, String> confirmedRenewals = new ConcurrentHashMap<>();

    private final Map<ObjectName, Instant> nextChecks = new ConcurrentHashMap<>();
    private final AtomicReference<Instant> lastEviction = new AtomicReference<>(Instant.EPOCH);
    private final Informer<Node> nodes;

    private final Informer<Pod> pods;
    private final Informer<Lease> leases;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final Counter evictions;
    private final InstantSource clock;
    private final ControllerRunner<ObjectName> runner;

    public NodeLifecycleController(ControllerContext context) {
        this.nodes = context.informers().of(Node.class);
        nodes.index(
                BY_READINESS,
                node -> List.of(NodeConditionAndTaintPlan.ready(NodeConditionAndTaintPlan.conditions(node))));
        this.leases = context.informers().of(Lease.class);
        this.pods = context.informers().of(Pod.class);
        this.client = context.clientFor("node-controller");
        this.events = context.events(client, "node-controller");
        this.clock = context.clock();
        this.evictions = context.metrics()
                .counter("node_collector_evictions_total", "Number of nodes whose pods were evicted.", "zone");
        leases.onChange(this::leaseChanged);
        this.runner = context.runner("node-lifecycle", this)
                .fedBy(KeySource.of(nodes))
                .fedBy(KeySource.lookedUp(pods))
                .fedBy(KeySource.lookedUp(leases))
                .build();
    }

    /** A renewal only moves the node's deadline, so it causes no reconciliation. */
    private void leaseChanged(InformerEvent<Lease> change) {
        ObjectName lease = ObjectName.of(change.latest());
        if (!lease.namespace().equals(LEASES)) {
            return;
        }
        ObjectName node = ObjectName.clusterScoped(lease.name());
        if (change.isDeletion()) {
            // while the node exists, its last renewal still counts
            if (nodes.get(node).isEmpty()) {
                renewals.remove(node);
            }
        } else if (!change.before()
                .map(NodeLifecycleController::renewTime)
                .equals(change.after().map(NodeLifecycleController::renewTime))) {
            renewals.put(node, clock.instant());
        }
    }

    private static String renewTime(Lease lease) {
        return lease.getSpec() == null ? "" : String.valueOf(lease.getSpec().getRenewTime());
    }

    public ControllerRunner<ObjectName> runner() {
        return runner;
    }

    /** Queues the nodes whose next check is due. Compares one timestamp per node, and decodes none. */
    public void monitorNodes() {
        Instant now = clock.instant();
        nextChecks.forEach((node, due) -> {
            if (!now.isBefore(due) && nextChecks.remove(node, due)) {
                runner.add(node);
            }
        });
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Node> found = nodes.get(key);
        if (found.isEmpty()) {
            heartbeats.remove(key);
            renewals.remove(key);
            nextChecks.remove(key);
            confirmedRenewals.remove(key);
            return Result.done();
        }
        Node node = found.get();
        Instant now = clock.instant();
        Instant reported = heartbeat(key, node, now).seen;
        Instant renewed = renewals.getOrDefault(key, reported);
        Instant deadline = (renewed.isAfter(reported) ? renewed : reported).plus(GRACE);
        boolean overdue = !now.isBefore(deadline);
        List<NodeCondition> before = NodeConditionAndTaintPlan.conditions(node);
        List<NodeCondition> conditions = overdue ? NodeConditionAndTaintPlan.silent(before, now) : before;
        if (!conditions.equals(before) && hasUnseenRenewal(key)) {
            renewals.put(key, now);
            nextChecks.put(key, now.plus(GRACE));
            return Result.done();
        }
        if (!conditions.equals(before)) {
            node = client.resource(new NodeBuilder(node)
                            .editOrNewStatus()
                            .withConditions(conditions)
                            .endStatus()
                            .build())
                    .updateStatus();
            events.normal(node, "NodeNotReady", "Node " + key.name() + " status is now: NodeNotReady");
        }
        Duration recheck = taint(node, conditions, now);
        boolean ready = NodeConditionAndTaintPlan.ready(conditions).equals(ConditionAccessor.TRUE);
        if (!ready) {
            markPodsNotReady(key.name(), now);
        }
        Instant again = now.plus(recheck);
        nextChecks.put(key, overdue || (!ready && again.isBefore(deadline)) ? again : deadline);
        return Result.done();
    }

    /** Reads the Lease from the API, so that a watch that lags behind does not make healthy nodes unreachable. */
    private boolean hasUnseenRenewal(ObjectName node) {
        Optional<String> current = SafeReferenceLookup.get(
                        client.resources(Lease.class).inNamespace(LEASES), node.name())
                .map(NodeLifecycleController::renewTime);
        Optional<String> cached =
                leases.get(new ObjectName(LEASES, node.name())).map(NodeLifecycleController::renewTime);
        return current.isPresent()
                && !current.equals(cached)
                && !current.get().equals(confirmedRenewals.put(node, current.get()));
    }

    private Heartbeat heartbeat(ObjectName key, Node node, Instant now) {
        String timestamps = NodeConditionAndTaintPlan.CONDITIONS
                .find(NodeConditionAndTaintPlan.conditions(node), NodeConditionAndTaintPlan.READY)
                .map(NodeCondition::getLastHeartbeatTime)
                .orElse("");

        return heartbeats.compute(
                key,
                (name, known) ->
                        known != null && known.timestamps.equals(timestamps) ? known : new Heartbeat(timestamps, now));
    }

    /** @return when to check the node again if it sends no heartbeat */
    private Duration taint(Node node, List<NodeCondition> conditions, Instant now) {
        List<Taint> before = node.getSpec() == null ? List.of() : node.getSpec().getTaints();
        boolean ready = NodeConditionAndTaintPlan.ready(conditions).equals(ConditionAccessor.TRUE);
        boolean mayEvict = !ready && claimEviction(before, conditions, now);
        List<Taint> after = NodeConditionAndTaintPlan.taints(node, conditions, mayEvict, now);
        if (!after.equals(before)) {
            client.resource(new NodeBuilder(node)
                            .editOrNewSpec()
                            .withTaints(after)
                            .endSpec()
                            .build())
                    .update();
            if (mayEvict && !hasNoExecuteTaint(before)) {
                evictions.labelValues(zone(node)).inc();
            }
        }
        return Duration.ofSeconds(ready || mayEvict ? 40 : 10);
    }

    private static boolean hasNoExecuteTaint(List<Taint> taints) {
        return Stream.of(NodeConditionAndTaintPlan.NOT_READY, NodeConditionAndTaintPlan.UNREACHABLE)
                .anyMatch(key -> NodeConditionAndTaintPlan.has(taints, key, NodeConditionAndTaintPlan.NO_EXECUTE));
    }

    private static String zone(Node node) {
        return node.getMetadata().getLabels().getOrDefault("topology.kubernetes.io/zone", "");
    }

    private boolean claimEviction(List<Taint> taints, List<NodeCondition> conditions, Instant now) {
        String taintKey = NodeConditionAndTaintPlan.ready(conditions).equals(ConditionAccessor.FALSE)
                ? NodeConditionAndTaintPlan.NOT_READY
                : NodeConditionAndTaintPlan.UNREACHABLE;
        if (NodeConditionAndTaintPlan.has(taints, taintKey, NodeConditionAndTaintPlan.NO_EXECUTE)) {
            return true;
        }
        int notReady = nodes.size() - nodes.count(BY_READINESS, ConditionAccessor.TRUE);
        Instant last = lastEviction.get();
        return EvictionRateLimiter.allows(nodes.size(), notReady, last, now) && lastEviction.compareAndSet(last, now);
    }

    /** Takes the pods of a node that is not ready out of their Services. */
    private void markPodsNotReady(String node, Instant now) {
        for (Pod pod : pods.indexed(Informers.BY_NODE, node)) {
            List<PodCondition> conditions =
                    pod.getStatus() == null ? List.of() : pod.getStatus().getConditions();
            boolean ready = conditions.stream()
                    .anyMatch(condition -> "Ready".equals(condition.getType())
                            && ConditionAccessor.TRUE.equals(condition.getStatus()));
            if (!ready) {
                continue;
            }
            List<PodCondition> changed = conditions.stream()
                    .map(condition -> "Ready".equals(condition.getType())
                            ? new PodConditionBuilder(condition)
                                    .withStatus(ConditionAccessor.FALSE)
                                    .withLastTransitionTime(Timestamps.time(now))
                                    .build()
                            : condition)
                    .toList();
            writePodConditions(pod, changed);
            events.warning(pod, "NodeNotReady", "Node is not ready");
        }
    }

    private void writePodConditions(Pod pod, List<PodCondition> conditions) {
        try {
            client.resource(new PodBuilder(pod)
                            .editStatus()
                            .withConditions(conditions)
                            .endStatus()
                            .build())
                    .updateStatus();
        } catch (KubernetesClientException e) {
            if (!Objects.equals(e.getCode(), HttpURLConnection.HTTP_NOT_FOUND)) {
                throw e;
            }
        }
    }
}
