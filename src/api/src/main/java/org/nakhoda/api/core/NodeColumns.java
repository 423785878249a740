package org.nakhoda.api.core;

import java.util.Map;
import java.util.TreeSet;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get nodes}. */
final class NodeColumns {
    private static final String ROLE_PREFIX = "node-role.kubernetes.io/";
    private static final String ROLE_LABEL = "kubernetes.io/role";

    private NodeColumns() {}

    static Column[] columns() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text("Status", "Whether the node is ready and schedulable", NodeColumns::status),
            ColumnFactories.text("Roles", "Roles from the node's labels", NodeColumns::roles),
            ColumnFactories.AGE,
            ColumnFactories.text("Version", "Version of its agent", n -> info(n, "kubeletVersion")),
            ColumnFactories.wide("Internal-IP", "Internal IP address", n -> address(n, "InternalIP")),
            ColumnFactories.wide("External-IP", "External IP address", n -> address(n, "ExternalIP")),
            ColumnFactories.wide("OS-Image", "Its operating system", n -> known(info(n, "osImage"))),
            ColumnFactories.wide("Kernel-Version", "Its kernel", n -> known(info(n, "kernelVersion"))),
            ColumnFactories.wide(
                    "Container-Runtime", "Its container runtime", n -> known(info(n, "containerRuntimeVersion")))
        };
    }

    private static String status(ObjectNode node) {
        String ready = "Unknown";
        for (ObjectNode condition : JsonTreeAccessors.objects(node.path("status"), "conditions")) {
            if (JsonTreeAccessors.text(condition, "type").equals("Ready")) {
                ready = JsonTreeAccessors.text(condition, "status").equals("True") ? "Ready" : "NotReady";
            }
        }
        return JsonTreeAccessors.flag(node.path("spec"), "unschedulable") ? ready + ",SchedulingDisabled" : ready;
    }

    private static String roles(ObjectNode node) {
        TreeSet<String> roles = new TreeSet<>();
        for (Map.Entry<String, JsonNode> label :
                node.path("metadata").path("labels").properties()) {
            if (label.getKey().startsWith(ROLE_PREFIX) && label.getKey().length() > ROLE_PREFIX.length()) {
                roles.add(label.getKey().substring(ROLE_PREFIX.length()));
            } else if (label.getKey().equals(ROLE_LABEL)
                    && !JsonTreeAccessors.scalar(label.getValue()).isEmpty()) {
                roles.add(JsonTreeAccessors.scalar(label.getValue()));
            }
        }
        return ColumnFactories.orNone(String.join(",", roles));
    }

    private static String info(ObjectNode node, String field) {
        return JsonTreeAccessors.text(node.path("status").path("nodeInfo"), field);
    }

    private static String known(String text) {
        return text.isEmpty() ? ColumnFactories.UNKNOWN : text;
    }

    private static String address(ObjectNode node, String type) {
        for (ObjectNode address : JsonTreeAccessors.objects(node.path("status"), "addresses")) {
            if (JsonTreeAccessors.text(address, "type").equals(type)) {
                return JsonTreeAccessors.text(address, "address");
            }
        }
        return ColumnFactories.NONE;
    }
}
