package org.nakhoda.api.quota;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.JsonNode;

/** The measures of all resources: a few have their own, all others count one for each object. */
public final class QuotaEvaluators {
    private static final Map<GroupResource, QuotaEvaluator> SPECIAL = Map.of(
            PodQuotaEvaluator.RESOURCE, new PodQuotaEvaluator(),
            ServiceQuotaEvaluator.RESOURCE, new ServiceQuotaEvaluator(),
            PvcQuotaEvaluator.RESOURCE, new PvcQuotaEvaluator(),
            ResourceClaimQuotaEvaluator.RESOURCE, new ResourceClaimQuotaEvaluator(RelatedObjects.NONE));
    private static final Set<GroupResource> IGNORED =
            Set.of(GroupResource.core("events"), new GroupResource("events.k8s.io", "events"));
    private static final String COUNT = "count/";

    private QuotaEvaluators() {}

    public static QuotaEvaluator of(GroupResource resource, RelatedObjects related) {
        if (resource.equals(ResourceClaimQuotaEvaluator.RESOURCE)) {
            return new ResourceClaimQuotaEvaluator(related);
        }
        QuotaEvaluator special = SPECIAL.get(resource);
        return special == null ? new ObjectCountEvaluator(resource) : special;
    }

    /** Whether a quota could bound a creation of such an object at all. */
    public static boolean counted(GroupResource resource) {
        return !IGNORED.contains(resource);
    }

    /** Whether each object of the resource counts one, whatever it says. */
    public static boolean plain(GroupResource resource) {
        return !SPECIAL.containsKey(resource);
    }

    /** @see QuotaEvaluator#changes */
    public static boolean changes(GroupResource resource, String subresource, JsonNode object, JsonNode old) {
        QuotaEvaluator special = SPECIAL.get(resource);
        return special != null && special.changes(subresource, object, old);
    }

    /** The resources whose objects bounds of these names count. */
    public static Set<GroupResource> concerned(Set<String> bounds) {
        Set<GroupResource> resources = new LinkedHashSet<>();
        for (String bound : bounds) {
            SPECIAL.forEach((resource, measure) -> {
                if (measure.counts(bound)) {
                    resources.add(resource);
                }
            });
            if (bound.startsWith(COUNT)) {
                String name = bound.substring(COUNT.length());
                int dot = name.indexOf('.');
                resources.add(
                        dot < 0
                                ? GroupResource.core(name)
                                : new GroupResource(name.substring(dot + 1), name.substring(0, dot)));
            } else if (ObjectCountEvaluator.PLAIN.contains(bound)) {
                resources.add(GroupResource.core(bound));
            }
        }
        return resources;
    }
}
