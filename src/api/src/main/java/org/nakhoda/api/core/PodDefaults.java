package org.nakhoda.api.core;

import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.pod.EffectivePodResources;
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
        if (JsonTreeAccessors.number(spec, "terminationGracePeriodSeconds", 0) < 0) {
            spec.put("terminationGracePeriodSeconds", 1);
        }
        JsonTreeAccessors.defaultFlag(spec, "enableServiceLinks", true);
        boolean hostNetwork = JsonTreeAccessors.flag(spec, "hostNetwork");
        for (String list : CONTAINER_LISTS) {
            for (ObjectNode container : JsonTreeAccessors.objects(spec, list)) {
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
                || JsonTreeAccessors.isEmpty(resources.path("limits"))
                        && JsonTreeAccessors.isEmpty(resources.path("requests"))) {
            return;
        }
        EffectivePodResources asked = EffectivePodResources.ofSpec(spec);
        asked.containerLimits()
                .only(name -> hugePages(name) && !resources.path("requests").has(name))
                .asMap()
                .forEach((name, amount) -> defaultAmount(resources, "limits", name, amount.toString()));
        if (JsonTreeAccessors.isEmpty(resources.path("limits"))) {
            return;
        }
        asked.containerRequests()
                .only(name -> EffectivePodResources.ofWholePod(name) && !hugePages(name))
                .asMap()
                .forEach((name, amount) -> defaultAmount(resources, "requests", name, amount.toString()));
        for (Map.Entry<String, JsonNode> limit : resources.path("limits").properties()) {
            if (EffectivePodResources.ofWholePod(limit.getKey())) {
                defaultAmount(resources, "requests", limit.getKey(), JsonTreeAccessors.scalar(limit.getValue()));
            }
        }
    }

    private static void defaultAmount(ObjectNode resources, String list, String name, String amount) {
        if (!resources.path(list).has(name)) {
            JsonTreeAccessors.child(resources, list).put(name, amount);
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
        JsonTreeAccessors.defaultText(spec, "restartPolicy", "Always");
        JsonTreeAccessors.defaultText(spec, "dnsPolicy", "ClusterFirst");
        JsonTreeAccessors.defaultText(spec, "schedulerName", "default-scheduler");
        JsonTreeAccessors.defaultNumber(spec, "terminationGracePeriodSeconds", 30);
        JsonTreeAccessors.child(spec, "securityContext");
        serviceAccount(spec);
        for (String list : CONTAINER_LISTS) {
            for (ObjectNode container : JsonTreeAccessors.objects(spec, list)) {
                ContainerDefaults.apply(container);
            }
        }
        for (ObjectNode volume : JsonTreeAccessors.objects(spec, "volumes")) {
            VolumeDefaults.apply(volume);
        }
    }

    /** {@code serviceAccount} is the older name of {@code serviceAccountName}; both are shown. */
    private static void serviceAccount(ObjectNode spec) {
        String name = JsonTreeAccessors.text(spec, "serviceAccountName");
        if (name.isEmpty()) {
            name = JsonTreeAccessors.text(spec, "serviceAccount");
        }
        if (!name.isEmpty()) {
            spec.put("serviceAccountName", name).put("serviceAccount", name);
        }
    }
}
