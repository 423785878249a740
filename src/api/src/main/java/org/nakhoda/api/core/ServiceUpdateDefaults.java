package org.nakhoda.api.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What an update does to the parts of a service that its client did not think of. What was allocated stays, although a client that
 * replaces the service does not repeat it; what only the former type has goes, unless the client changed that, too, and is to be
 * told that it does not fit.
 */
final class ServiceUpdateDefaults {
    private ServiceUpdateDefaults() {}

    static boolean isReachedAtNodes(JsonNode spec) {
        String type = JsonTreeAccessors.text(spec, "type");
        return type.equals("NodePort") || type.equals("LoadBalancer");
    }

    private static boolean isExternal(JsonNode spec) {
        return JsonTreeAccessors.text(spec, "type").equals("ExternalName");
    }

    private static boolean isBalanced(JsonNode spec) {
        return JsonTreeAccessors.text(spec, "type").equals("LoadBalancer");
    }

    private static boolean isChecked(JsonNode spec) {
        return isBalanced(spec)
                && JsonTreeAccessors.text(spec, "externalTrafficPolicy").equals("Local");
    }

    private static boolean isReachedFromOutside(JsonNode spec) {
        return isReachedAtNodes(spec)
                || JsonTreeAccessors.text(spec, "type").equals("ClusterIP")
                        && !JsonTreeAccessors.isEmpty(spec.path("externalIPs"));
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
        if (isChecked(spec) && isChecked(before) && JsonTreeAccessors.number(spec, "healthCheckNodePort", 0) == 0) {
            JsonTreeAccessors.carry(before, spec, "healthCheckNodePort");
        }
    }

    private static void keepAddresses(ObjectNode spec, ObjectNode before) {
        if (JsonTreeAccessors.text(spec, "clusterIP").isEmpty()
                && spec.path("clusterIPs").path(0).asString("").isEmpty()) {
            JsonTreeAccessors.carry(before, spec, "clusterIP");
            JsonTreeAccessors.carry(before, spec, "clusterIPs");
        } else if (JsonTreeAccessors.isEmpty(spec.path("clusterIPs"))
                && spec.path("clusterIP").equals(before.path("clusterIP"))) {
            JsonTreeAccessors.carry(before, spec, "clusterIPs");
        }
    }

    /** A port is the same if its name is, whatever else has changed; what another port has taken is not given twice. */
    private static void keepNodePorts(ObjectNode spec, ObjectNode before) {
        Set<Long> taken = nodePorts(spec);
        Map<String, Long> known = new HashMap<>();
        JsonTreeAccessors.objects(before, "ports")
                .forEach(port ->
                        known.put(JsonTreeAccessors.text(port, "name"), JsonTreeAccessors.number(port, "nodePort", 0)));
        for (ObjectNode port : JsonTreeAccessors.objects(spec, "ports")) {
            long last = known.getOrDefault(JsonTreeAccessors.text(port, "name"), 0L);
            if (JsonTreeAccessors.number(port, "nodePort", 0) == 0 && last != 0 && taken.add(last)) {
                port.put("nodePort", (int) last);
            }
        }
    }

    private static Set<Long> nodePorts(JsonNode spec) {
        Set<Long> ports = new HashSet<>();
        JsonTreeAccessors.objects(spec, "ports")
                .forEach(port -> ports.add(JsonTreeAccessors.number(port, "nodePort", 0)));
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
            JsonTreeAccessors.objects(spec, "ports").forEach(port -> port.remove("nodePort"));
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
