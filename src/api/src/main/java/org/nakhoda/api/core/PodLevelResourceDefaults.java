package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Completes {@code spec.resources} of a pod from its containers. It runs after mutating admission, so injected containers count. */
public final class PodLevelResourceDefaults {
    private static final String REQUESTS = "requests";
    private static final String LIMITS = "limits";

    private PodLevelResourceDefaults() {}

    public static void apply(ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        if (!(spec.get("resources") instanceof ObjectNode resources)
                || (JsonTreeAccessors.isEmpty(resources.path(LIMITS))
                        && JsonTreeAccessors.isEmpty(resources.path(REQUESTS)))) {
            return;
        }
        EffectivePodResources containers = EffectivePodResources.ofSpec(spec);
        containers
                .containerLimits()
                .only(name -> isHugePages(name) && !resources.path(REQUESTS).has(name))
                .asMap()
                .forEach((name, amount) -> setIfAbsent(resources, LIMITS, name, amount));
        containers
                .containerRequests()
                .only(name -> EffectivePodResources.ofWholePod(name) && !isHugePages(name))
                .asMap()
                .forEach((name, amount) -> setIfAbsent(resources, REQUESTS, name, amount));
        ResourceList.of(resources.path(LIMITS))
                .only(EffectivePodResources::ofWholePod)
                .asMap()
                .forEach((name, amount) -> setIfAbsent(resources, REQUESTS, name, amount));
        ResourceList requests = ResourceList.of(resources.path(REQUESTS));
        containers
                .containerLimits()
                .max(requests)
                .only(name -> EffectivePodResources.ofWholePod(name)
                        && requests.names().contains(name)
                        && isLimitedInEveryContainer(spec, name))
                .asMap()
                .forEach((name, amount) -> setIfAbsent(resources, LIMITS, name, amount));
    }

    private static boolean isLimitedInEveryContainer(JsonNode spec, String resource) {
        return !spec.path("containers").isEmpty()
                && PodDefaults.CONTAINER_LISTS.stream()
                        .flatMap(list -> spec.path(list).valueStream())
                        .allMatch(container ->
                                container.path("resources").path(LIMITS).has(resource));
    }

    private static void setIfAbsent(ObjectNode resources, String list, String name, Quantity amount) {
        if (!resources.path(list).has(name)) {
            JsonTreeAccessors.child(resources, list).put(name, amount.toString());
        }
    }

    private static boolean isHugePages(String resource) {
        return resource.startsWith("hugepages-");
    }
}
