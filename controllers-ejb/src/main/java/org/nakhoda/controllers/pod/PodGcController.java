package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Removes pods that nobody else can: those of nodes that are gone, those that were to go before they had a node, and those that
 * are to go from a node of which somebody has said that it is out of service.
 */
public final class PodGcController implements Reconciler<ObjectName> {
    private static final String REASON = "DeletionByPodGC";
    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

    /** A node that is registered anew within this time finds its pods. */
    private static final Duration QUARANTINE = Duration.ofSeconds(40);

    private final Map<ObjectName, Instant> nodelessSince = new ConcurrentHashMap<>();
    private final Lister<Pod> pods;
    private final Lister<Node> nodes;
    private final KubernetesClient client;
    private final InstantSource clock;

    private PodGcController(Lister<Pod> pods, Lister<Node> nodes, KubernetesClient client, InstantSource clock) {
        this.pods = pods;
        this.nodes = nodes;
        this.client = client;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Pod> pods = context.informers().of(Pod.class);
        Informer<Node> nodes = context.informers().of(Node.class);
        return context.runner(
                        "pod-garbage-collector",
                        new PodGcController(pods, nodes, context.clientFor("pod-garbage-collector"), context.clock()))
                .workers(2)
                .fedBy(KeySource.of(pods))
                .fedBy(KeySource.of(
                        nodes, node -> pods
                                .indexed(Informers.BY_NODE, node.getMetadata().getName())
                                .stream()
                                .map(ObjectName::of)))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Pod> found = pods.get(key);
        if (found.isEmpty()) {
            nodelessSince.remove(key);
            return Result.done();
        }
        Pod pod = found.get();
        if (!PodStatusAccessors.isScheduled(pod)) {
            if (OwnerReferences.isTerminating(pod)) {
                remove(pod, List.of());
            }
            return Result.done();
        }
        String name = pod.getSpec().getNodeName();
        Optional<Node> node = nodes.get(ObjectName.clusterScoped(name));
        if (node.isPresent()) {
            nodelessSince.remove(key);
            if (OwnerReferences.isTerminating(pod) && isOutOfService(node.get())) {
                remove(pod, List.of());
            }
            return Result.done();
        }
        Instant now = clock.instant();
        Instant due = nodelessSince.computeIfAbsent(key, same -> now).plus(QUARANTINE);
        if (due.isAfter(now)) {
            return Result.after(Duration.between(now, due));
        }
        if (client.nodes().withName(name).get() == null) {
            remove(pod, List.of(DisruptionCondition.condition(REASON, "PodGC: node no longer exists", now)));
        }
        return Result.done();
    }

    private void remove(Pod pod, List<PodCondition> why) {
        DisruptionCondition.fail(pod, why, client);
        UidPreconditionDelete.immediate().of(pod, client);
    }

    /** The taint alone is not enough: a node that is ready ends its pods itself. */
    static boolean isOutOfService(Node node) {
        boolean ready = node.getStatus() != null
                && node.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && ConditionAccessor.TRUE.equals(condition.getStatus()));
        return !ready
                && node.getSpec() != null
                && node.getSpec().getTaints().stream()
                        .anyMatch(taint -> taint.getKey().equals(OUT_OF_SERVICE));
    }
}
