package org.nakhoda.apiserver.security.authz.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.nakhoda.api.certificates.PodCertificateRequestKind;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.background.ResourceWatcher;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;

/**
 * Keeps the {@link NodeGraph} up to date with the store. Changes wait in the store's streams until a node asks, and are taken over before it
 * is answered: whoever has seen a pod bound may at once read what the pod needs. A stream that nobody has asked for too long has ended by
 * then, and its resource is read anew.
 */
final class NodeGraphPopulator implements AutoCloseable {
    private static final List<GroupResource> WATCHED = List.of(
            NodeGraph.PODS,
            NodeGraph.VOLUMES,
            NodeGraph.ATTACHMENTS,
            NodeGraph.SLICES,
            PodCertificateRequestKind.RESOURCE);
    /** The only fields of a bound pod that can come to refer to something new. */
    private static final List<String> GROWING =
            List.of("ephemeralContainers", "resourceClaimStatuses", "extendedResourceClaimStatus");

    private final ReentrantLock graphLock = new ReentrantLock();

    @GuardedBy("graphLock")
    private final NodeGraph graph = new NodeGraph();

    @GuardedBy("graphLock")
    private final List<ResourceWatcher> followers;

    NodeGraphPopulator(ClusterStore store) {
        this.followers = WATCHED.stream()
                .map(resource -> new ResourceWatcher(store, resource, new IntoGraph()))
                .toList();
    }

    boolean related(String node, ResourceKey key) {
        graphLock.lock();
        try {
            followers.forEach(ResourceWatcher::follow);
            return graph.related(node, key);
        } finally {
            graphLock.unlock();
        }
    }

    @GuardedBy("graphLock")
    private void putLocked(StoredObject object) {
        ResourceKey key = object.key();
        if (key.resource().equals(NodeGraph.PODS)) {
            if ("".equals(object.fields().get("spec.nodeName"))) {
                // it may have the name of a bound one whose end was missed
                graph.remove(key);
                return;
            }
            if (graph.knows(key, object.uid()) && !mayRefer(object)) {
                return;
            }
        }
        graph.put(key, object.uid(), Json.parse(object.json()));
    }

    /** Statuses change often, references hardly ever: a look at the text spares reading it. */
    private static boolean mayRefer(StoredObject pod) {
        String text = new String(pod.json(), StandardCharsets.ISO_8859_1);
        return GROWING.stream().anyMatch(text::contains);
    }

    @Override
    public void close() {
        graphLock.lock();
        try {
            followers.forEach(ResourceWatcher::close);
        } finally {
            graphLock.unlock();
        }
    }

    @SuppressWarnings("GuardedBy") // called while related runs
    private final class IntoGraph implements ResourceWatcher.Receiver {
        @Override
        public void present(StoredObject object) {
            putLocked(object);
        }

        @Override
        public void gone(ResourceKey key) {
            graph.remove(key);
        }
    }
}
