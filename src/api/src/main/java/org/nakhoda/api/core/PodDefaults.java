package org.nakhoda.api.core;

import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.JsonTree;
import org.nakhoda.api.pod.PodResources;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Kubernetes' documented defaults of pods and of the pod templates in workloads. */
public final class PodDefaults {
    static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers", "ephemeralContainers");

    private PodDefaults() {}

    /** A pod: what a template gets, and what only pods get. */
    public static void applyToPod(ObjectNode pod) {
        if (!(pod.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        applyToSpec(spec);
        if (JsonTree.number(spec, "terminationGracePeriodSeconds", 0) < 0) {
            spec.put("terminationGracePeriodSeconds", 1);
        }
        JsonTree.defaultFlag(spec, "enableServiceLinks", true);
        boolean hostNetwork = JsonTree.flag(spec, "hostNetwork");
        for (String list : CONTAINER_LISTS) {
            for (ObjectNode container : JsonTree.objects(spec, list)) {
                ContainerDefaults.requestsFromLimits(container);
                if (hostNetwork) {
                    ContainerDefaults.hostPorts(container);
                }
            }
        }
        podLevel(spec);
    }

    /**
     * A pod that states something for itself has the huge pages of its containers, too; and where it has limits, its requests
     * are what its containers ask for, or else the limits.
     */
    private static void podLevel(ObjectNode spec) {
        if (!(spec.get("resources") instanceof ObjectNode resources)
                || JsonTree.isEmpty(resources.path("limits")) && JsonTree.isEmpty(resources.path("requests"))) {
            return;
        }
        PodResources asked = PodResources.ofSpec(spec);
        asked.containerLimits()
                .only(name -> hugePages(name) && !resources.path("requests").has(name))
                .asMap()
                .forEach((name, amount) -> defaultAmount(resources, "limits", name, amount.toString()));
        if (JsonTree.isEmpty(resources.path("limits"))) {
            return;
        }
        asked.containerRequests()
                .only(name -> PodResources.ofWholePod(name) && !hugePages(name))
                .asMap()
                .forEach((name, amount) -> defaultAmount(resources, "requests", name, amount.toString()));
        for (Map.Entry<String, JsonNode> limit : resources.path("limits").properties()) {
            if (PodResources.ofWholePod(limit.getKey())) {
                defaultAmount(resources, "requests", limit.getKey(), JsonTree.scalar(limit.getValue()));
            }
        }
    }

    private static void defaultAmount(ObjectNode resources, String list, String name, String amount) {
        if (!resources.path(list).has(name)) {
            JsonTree.child(resources, list).put(name, amount);
        }
    }

    private static boolean hugePages(String resource) {
        return resource.startsWith("hugepages-");
    }

    /** The pod template of a workload. */
    public static void applyToTemplate(ObjectNode workloadSpec) {
        if (workloadSpec.path("template").path("spec") instanceof ObjectNode spec) {
            applyToSpec(spec);
        }
    }

    private static void applyToSpec(ObjectNode spec) {
        JsonTree.defaultText(spec, "restartPolicy", "Always");
        JsonTree.defaultText(spec, "dnsPolicy", "ClusterFirst");
        JsonTree.defaultText(spec, "schedulerName", "default-scheduler");
        JsonTree.defaultNumber(spec, "terminationGracePeriodSeconds", 30);
        JsonTree.child(spec, "securityContext");
        serviceAccount(spec);
        for (String list : CONTAINER_LISTS) {
            for (ObjectNode container : JsonTree.objects(spec, list)) {
                ContainerDefaults.apply(container);
            }
        }
        for (ObjectNode volume : JsonTree.objects(spec, "volumes")) {
            VolumeDefaults.apply(volume);
        }
    }

    /** {@code serviceAccount} is the older name of {@code serviceAccountName}; both are shown. */
    private static void serviceAccount(ObjectNode spec) {
        String name = JsonTree.text(spec, "serviceAccountName");
        if (name.isEmpty()) {
            name = JsonTree.text(spec, "serviceAccount");
        }
        if (!name.isEmpty()) {
            spec.put("serviceAccountName", name).put("serviceAccount", name);
        }
    }
}
