package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Containers that run together on one node. */
public final class PodKind {
    private PodKind() {}

    public static ResourceType declare() {
        return ResourceType.of("", "v1", "Pod")
                .plural("pods")
                .shortNames("po")
                .categories("all")
                .subresources(
                        "attach",
                        "binding",
                        "ephemeralcontainers",
                        "eviction",
                        "exec",
                        "log",
                        "portforward",
                        "proxy",
                        "resize",
                        "scheduling",
                        "status")
                .schema(BuiltinSchemas.of("io.k8s.api.core.v1.Pod"))
                .strategy(new PodStrategy())
                .columns(PodColumns.columns())
                .selectable("spec.nodeName", pod -> JsonTreeAccessors.text(pod, "spec", "nodeName"))
                .selectable("spec.restartPolicy", pod -> JsonTreeAccessors.text(pod, "spec", "restartPolicy"))
                .selectable("spec.schedulerName", pod -> JsonTreeAccessors.text(pod, "spec", "schedulerName"))
                .selectable("spec.serviceAccountName", pod -> JsonTreeAccessors.text(pod, "spec", "serviceAccountName"))
                .selectable(
                        "spec.hostNetwork",
                        pod -> Boolean.toString(JsonTreeAccessors.flag(pod.path("spec"), "hostNetwork")))
                .selectable("status.phase", pod -> JsonTreeAccessors.text(pod, "status", "phase"))
                .selectable("status.podIP", PodKind::podIp)
                .selectable("status.podIPs", PodKind::podIp)
                .selectable(
                        "status.nominatedNodeName", pod -> JsonTreeAccessors.text(pod, "status", "nominatedNodeName"))
                .build();
    }

    private static String podIp(ObjectNode pod) {
        JsonNode status = pod.path("status");
        String first = JsonTreeAccessors.text(status.path("podIPs").path(0), "ip");
        return first.isEmpty() ? JsonTreeAccessors.text(status, "podIP") : first;
    }
}
