package org.nakhoda.apiserver.registry;

import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.db.store.Write;
import tools.jackson.databind.JsonNode;

/** Which writes a cluster needs to stay alive and to finish deletions, so that a nearly full store still accepts them. */
final class EssentialWriteClassifier {
    /** Larger objects would use up the store's reserve too quickly. */
    private static final int LARGEST_BYTES = 128 << 10;

    private static final GroupResource LEASES = new GroupResource("coordination.k8s.io", "leases");
    private static final GroupResource NAMESPACES = GroupResource.core("namespaces");

    /** Heartbeats, and the routes of Services, which must lose the pods that are deleted. */
    private static final Set<GroupResource> KEPT_CURRENT =
            Set.of(LEASES, GroupResource.core("endpoints"), new GroupResource("discovery.k8s.io", "endpointslices"));

    private static final Set<String> SYSTEM_NAMESPACES = Set.of("kube-system", "kube-node-lease");

    /** The API server itself, which writes the cluster's default objects when it starts. */
    private static final String API_SERVER = "system:apiserver";

    private EssentialWriteClassifier() {}

    static Write.Priority ofCreation(String user, ResourceKey key) {
        return priority(user.equals(API_SERVER)
                || key.resource().equals(LEASES) && SYSTEM_NAMESPACES.contains(key.namespace()));
    }

    static Write.Priority ofUpdate(String user, GroupResource resource, JsonNode old, JsonNode object, int bytes) {
        boolean terminating = old.path("metadata").hasNonNull("deletionTimestamp");
        boolean finishesDeletion = terminating && (resource.equals(NAMESPACES) || fewer("finalizers", old, object))
                || fewer("ownerReferences", old, object);
        boolean keepsAlive = KEPT_CURRENT.contains(resource)
                || !old.path("status").equals(object.path("status"))
                        && old.path("spec").equals(object.path("spec"));
        return priority(finishesDeletion || user.equals(API_SERVER) || keepsAlive && bytes <= LARGEST_BYTES);
    }

    private static boolean fewer(String list, JsonNode old, JsonNode object) {
        return object.path("metadata").path(list).size()
                < old.path("metadata").path(list).size();
    }

    private static Write.Priority priority(boolean essential) {
        return essential ? Write.Priority.ESSENTIAL : Write.Priority.NORMAL;
    }
}
