package org.nakhoda.apiserver.request.representation;

import java.util.Map;
import java.util.Set;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.json.DecodedHeapEstimate;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;

/** Estimates the heap that the scheduler and the controllers need for a stored object, so that the store can charge it. */
final class InformerHeapEstimate {
    private static final GroupResource SECRETS = GroupResource.core("secrets");

    /** Built-in kinds of which, as of custom resources, only the garbage collector keeps something. */
    private static final Set<GroupResource> NOT_CACHED =
            Set.of(GroupResource.core("configmaps"), GroupResource.core("events"));

    private static final String TOKEN_TYPE = "kubernetes.io/service-account-token";
    private static final Set<String> MANAGED_FIELDS = Set.of("managedFields");
    private static final Set<String> NOT_IN_GRAPH = Set.of("managedFields", "annotations", "labels");

    private InformerHeapEstimate() {}

    /** In bytes. {@code fields} are the object's selectable fields. */
    static long of(GroupResource resource, byte[] json, Map<String, String> fields) {
        if (isCached(resource, fields)) {
            // An informer keeps the compressed text beside the decoded object, and random text does not shrink.
            return DecodedHeapEstimate.without(MANAGED_FIELDS, json) + json.length;
        }
        return Json.cut("metadata", json)
                .map(metadata -> DecodedHeapEstimate.without(NOT_IN_GRAPH, metadata))
                .orElse(0L);
    }

    private static boolean isCached(GroupResource resource, Map<String, String> fields) {
        if (resource.equals(SECRETS)) {
            return TOKEN_TYPE.equals(fields.get("type"));
        }
        return !NOT_CACHED.contains(resource)
                && BuiltinCatalogue.instance().storage(resource).isPresent();
    }
}
