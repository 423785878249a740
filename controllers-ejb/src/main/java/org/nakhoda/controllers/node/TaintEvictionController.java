package org.nakhoda.controllers.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.TimedPodEviction;

/**
 * Removes pods from nodes whose NoExecute taints they do not tolerate, or not any longer. When a taint was added does not
 * matter: a pod may have come later.
 */
public final class TaintEvictionController implements Reconciler<ObjectName> {
    private static final TimedPodEviction.Messages WORDS = new TimedPodEviction.Messages(
            "TaintManagerEviction", "DeletionByTaintManager", "Taint manager: deleting due to NoExecute taint");

    private final Lister<Pod> pods;
    private final Lister<Node> nodes;
    private final TimedPodEviction eviction;

    private TaintEvictionController(Lister<Pod> pods, Lister<Node> nodes, TimedPodEviction eviction) {
        this.pods = pods;
        this.nodes = nodes;
        this.eviction = eviction;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Pod> pods = context.informers().of(Pod.class);
        Informer<Node> nodes = context.informers().of(Node.class);
        KubernetesClient client = context.clientFor("taint-eviction-controller");
        return context.runner(
                        "taint-eviction",
                        new TaintEvictionController(
                                pods,
                                nodes,
                                new TimedPodEviction(
                                        WORDS,
                                        client,
                                        context.events(client, "taint-eviction-controller"),
                                        context.clock())))
                .fedBy(KeySource.of(pods))
                .fedBy(KeySource.of(nodes, node -> podsToCheck(node, pods)))
                .build();
    }

    /** Asked for the state before a change too, so the removal of a taint also queues the pods. */
    private static Stream<ObjectName> podsToCheck(Node node, Lister<Pod> pods) {
        boolean evicts = node.getSpec() != null
                && node.getSpec().getTaints().stream()
                        .anyMatch(taint -> NodeConditionAndTaintPlan.NO_EXECUTE.equals(taint.getEffect()));
        return evicts
                ? pods.indexed(Informers.BY_NODE, node.getMetadata().getName()).stream()
                        .map(ObjectName::of)
                : Stream.empty();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Pod> found = pods.get(key).filter(pod -> !OwnerReferences.isTerminating(pod));
        if (found.isEmpty()) {
            eviction.forget(key);
            return Result.done();
        }
        Pod pod = found.get();
        Optional<Duration> limit = Optional.ofNullable(pod.getSpec().getNodeName())
                .flatMap(name -> nodes.get(ObjectName.clusterScoped(name)))
                .map(Node::getSpec)
                .flatMap(node -> NoExecuteDeadline.limit(pod.getSpec().getTolerations(), node.getTaints()));
        return limit.isEmpty() ? eviction.spare(pod) : eviction.evict(pod, since -> since.plus(limit.get()));
    }
}
