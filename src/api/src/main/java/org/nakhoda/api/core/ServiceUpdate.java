package org.nakhoda.api.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What an update does to the parts of a service that its client did not think of. What was allocated stays, although a client that
 * replaces the service does not repeat it; what only the former type has goes, unless the client changed that, too, and is to be
 * told that it does not fit.
 */
final class ServiceUpdate {
    private ServiceUpdate() {}

    static boolean isReachedAtNodes(JsonNode spec) {
        String type = JsonTree.text(spec, "type");
        return type.equals("NodePort") || type.equals("LoadBalancer");
    }

    private static boolean isExternal(JsonNode spec) {
        return JsonTree.text(spec, "type").equals("ExternalName");
    }

    private static boolean isBalanced(JsonNode spec) {
        return JsonTree.text(spec, "type").equals("LoadBalancer");
    }

    private static boolean isChecked(JsonNode spec) {
        return isBalanced(spec) && JsonTree.text(spec, "externalTrafficPolicy").equals("Local");
    }

    private static boolean isReachedFromOutside(JsonNode spec) {
        return isReachedAtNodes(spec)
                || JsonTree.text(spec, "type").equals("ClusterIP") && !JsonTree.isEmpty(spec.path("externalIPs"));
    }

    private static boolean getsNodePorts(JsonNode spec) {
        JsonNode wanted = spec.path("allocateLoadBalancerNodePorts");
        return isReachedAtNodes(spec) && (!isBalanced(spec) || wanted.asBoolean(true));
    }

    static void keepAllocated(ObjectNode spec, ObjectNode before) {
        if (!isExternal(spec) && !isExternal(before)) {
            keepAddresses(spec, before);
        }
        if (getsNodePorts(spec) && getsNodePorts(before)) {
            keepNodePorts(spec, before);
        }
        if (isChecked(spec) && isChecked(before) && JsonTree.number(spec, "healthCheckNodePort", 0) == 0) {
            JsonTree.carry(before, spec, "healthCheckNodePort");
        }
    }

    private static void keepAddresses(ObjectNode spec, ObjectNode before) {
        if (JsonTree.text(spec, "clusterIP").isEmpty()
                && spec.path("clusterIPs").path(0).asString("").isEmpty()) {
            JsonTree.carry(before, spec, "clusterIP");
            JsonTree.carry(before, spec, "clusterIPs");
        } else if (JsonTree.isEmpty(spec.path("clusterIPs"))
                && spec.path("clusterIP").equals(before.path("clusterIP"))) {
            JsonTree.carry(before, spec, "clusterIPs");
        }
    }

    /** A port is the same if its name is, whatever else has changed; what another port has taken is not given twice. */
    private static void keepNodePorts(ObjectNode spec, ObjectNode before) {
        Set<Long> taken = nodePorts(spec);
        Map<String, Long> known = new HashMap<>();
        JsonTree.objects(before, "ports")
                .forEach(port -> known.put(JsonTree.text(port, "name"), JsonTree.number(port, "nodePort", 0)));
        for (ObjectNode port : JsonTree.objects(spec, "ports")) {
            long last = known.getOrDefault(JsonTree.text(port, "name"), 0L);
            if (JsonTree.number(port, "nodePort", 0) == 0 && last != 0 && taken.add(last)) {
                port.put("nodePort", (int) last);
            }
        }
    }

    private static Set<Long> nodePorts(JsonNode spec) {
        Set<Long> ports = new HashSet<>();
        JsonTree.objects(spec, "ports").forEach(port -> ports.add(JsonTree.number(port, "nodePort", 0)));
        ports.remove(0L);
        return ports;
    }

    static void dropUnfit(ObjectNode spec, ObjectNode before) {
        if (isExternal(spec) && !isExternal(before)) {
            if (spec.path("clusterIP").equals(before.path("clusterIP"))
                    && spec.path("clusterIPs").equals(before.path("clusterIPs"))) {
                spec.remove(List.of("clusterIP", "clusterIPs"));
            }
            dropUnchanged(spec, before, "ipFamilies", "ipFamilyPolicy");
        }
        if (isReachedAtNodes(before)
                && !isReachedAtNodes(spec)
                && nodePorts(before).containsAll(nodePorts(spec))) {
            JsonTree.objects(spec, "ports").forEach(port -> port.remove("nodePort"));
        }
        if (isChecked(before) && !isChecked(spec)) {
            dropUnchanged(spec, before, "healthCheckNodePort");
        }
        if (isBalanced(before) && !isBalanced(spec)) {
            dropUnchanged(spec, before, "allocateLoadBalancerNodePorts", "loadBalancerClass");
        }
        if (isReachedFromOutside(before) && !isReachedFromOutside(spec)) {
            dropUnchanged(spec, before, "externalTrafficPolicy");
        }
    }

    private static void dropUnchanged(ObjectNode spec, ObjectNode before, String... fields) {
        for (String field : fields) {
            if (spec.path(field).equals(before.path(field))) {
                spec.remove(field);
            }
        }
    }
}
