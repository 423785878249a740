package org.nakhoda.api.core;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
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
