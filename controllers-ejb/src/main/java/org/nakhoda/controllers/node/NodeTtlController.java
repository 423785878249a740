package org.nakhoda.controllers.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Tells each node for how long it may keep what it has read (Kubernetes' TTL controller). When the cluster's size changes, a
 * node learns of it with its next own change, which is never far.
 */
public final class NodeTtlController implements Reconciler<ObjectName> {
    private static final String ANNOTATION = "node.alpha.kubernetes.io/ttl";

    private final Lister<Node> nodes;
    private final KubernetesClient client;

    private NodeTtlController(Lister<Node> nodes, KubernetesClient client) {
        this.nodes = nodes;
        this.client = client;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Node> nodes = context.informers().of(Node.class);
        return context.runner("ttl", new NodeTtlController(nodes, context.clientFor("ttl-controller")))
                .fedBy(KeySource.of(nodes))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Node> node = nodes.get(key);
        if (node.isPresent()) {
            Map<String, String> annotations = node.get().getMetadata().getAnnotations();
            String present = annotations == null ? null : annotations.get(ANNOTATION);
            String wanted = CacheTtlByClusterSize.seconds(nodes.size(), present);
            if (!wanted.equals(present)) {
                MergePatch.of(node.get())
                        .metadata(metadata -> metadata.putObject("annotations").put(ANNOTATION, wanted))
                        .send(client);
            }
        }
        return Result.done();
    }
}
