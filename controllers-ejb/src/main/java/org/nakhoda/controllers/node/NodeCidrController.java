package org.nakhoda.controllers.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.context.ControllerManagerConfig.NodeCidrs;

/**
 * Gives each node its part of the pod network of each family ({@code spec.podCIDRs}). One worker, so that one sees what
 * another gave. A node keeps what it has: of an IPv6 network that the cluster got later, only new nodes have a part.
 */
public final class NodeCidrController implements Reconciler<ObjectName> {
    private final Lister<Node> nodes;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final List<PodCidrAllocation> allocations;

    /** The parts of nodes that the cache shows, and that the worker may not have come to yet. */
    private final Map<String, List<String>> unrecorded = new ConcurrentHashMap<>();

    private NodeCidrController(
            Lister<Node> nodes, KubernetesClient client, EventRecorder events, List<PodCidrAllocation> allocations) {
        this.nodes = nodes;
        this.client = client;
        this.events = events;
        this.allocations = allocations;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context, NodeCidrs network) {
        Informer<Node> nodes = context.informers().of(Node.class);
        KubernetesClient client = context.clientFor("node-controller");
        List<PodCidrAllocation> allocations = network.cluster().stream()
                .map(whole -> new PodCidrAllocation(whole, network.prefixLength(whole.family())))
                .toList();
        NodeCidrController controller =
                new NodeCidrController(nodes, client, context.events(client, "cidrAllocator"), allocations);
        nodes.onChange(controller::observe);
        return context.runner("node-ipam", controller)
                .workers(1)
                .fedBy(KeySource.of(nodes))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Node> found = nodes.get(key);
        if (found.isEmpty()) {
            allocations.forEach(allocation -> allocation.released(key.name()));
            return Result.done();
        }
        Node node = found.get();
        if (!podCidrs(node).isEmpty()) {
            occupied(node);
            return Result.done();
        }
        for (String other : List.copyOf(unrecorded.keySet())) {
            List<String> parts = unrecorded.remove(other);
            if (parts != null) {
                allocations.forEach(allocation -> allocation.occupied(other, parts));
            }
        }
        List<String> given = new ArrayList<>();
        for (PodCidrAllocation allocation : allocations) {
            Optional<IpRange> part = allocation.allocate(key.name());
            if (part.isEmpty()) {
                events.normal(node, "CIDRNotAvailable", "Node " + key.name() + " status is now: CIDRNotAvailable");
                throw new IllegalStateException("no pod CIDR is available for node " + key.name()
                        + ": use a larger cluster-cidr or a longer node-cidr-mask");
            }
            given.add(part.get().toString());
        }
        MergePatch.of(node)
                .ifUnchanged()
                .set(body -> {
                    var spec = body.putObject("spec");
                    spec.put("podCIDR", given.get(0));
                    given.forEach(spec.putArray("podCIDRs")::add);
                })
                .send(client);
        return Result.done();
    }

    private void observe(InformerEvent<Node> change) {
        List<String> parts = change.after().map(NodeCidrController::podCidrs).orElse(List.of());
        unrecorded.compute(change.latest().getMetadata().getName(), (name, earlier) -> parts.isEmpty() ? null : parts);
    }

    private void occupied(Node node) {
        allocations.forEach(allocation -> allocation.occupied(node.getMetadata().getName(), podCidrs(node)));
    }

    private static List<String> podCidrs(Node node) {
        if (node.getSpec() == null) {
            return List.of();
        }
        List<String> all = node.getSpec().getPodCIDRs();
        String one = node.getSpec().getPodCIDR();
        return !all.isEmpty() || one == null || one.isEmpty() ? all : List.of(one);
    }
}
