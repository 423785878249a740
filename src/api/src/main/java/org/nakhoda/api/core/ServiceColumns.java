package org.nakhoda.api.core;

import java.util.StringJoiner;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get services}. */
final class ServiceColumns {
    private ServiceColumns() {}

    static Column[] columns() {
        return new Column[] {
            Columns.NAME,
            Columns.text("Type", "Type of the service", s -> JsonTree.text(s, "spec", "type")),
            Columns.text(
                    "Cluster-IP",
                    "Address within the cluster",
                    s -> Columns.orNone(JsonTree.text(s, "spec", "clusterIP"))),
            Columns.text("External-IP", "External addresses or name", ServiceColumns::external),
            Columns.text("Port(s)", "Ports, node ports after a colon", ServiceColumns::ports),
            Columns.AGE,
            Columns.wide(
                    "Selector",
                    "Label selector of its pods",
                    s -> Columns.labels(s.path("spec").path("selector")))
        };
    }

    private static String external(ObjectNode service) {
        JsonNode spec = service.path("spec");
        String given = Columns.joined(spec.path("externalIPs"));
        switch (JsonTree.text(spec, "type")) {
            case "ExternalName" -> {
                return JsonTree.text(spec, "externalName");
            }
            case "LoadBalancer" -> {
                StringJoiner addresses = new StringJoiner(",");
                String balanced = LoadBalancerStatus.shown(service);
                if (!balanced.isEmpty()) {
                    addresses.add(balanced);
                }
                if (!given.isEmpty()) {
                    addresses.add(given);
                }
                return addresses.length() == 0 ? "<pending>" : addresses.toString();
            }
            default -> {
                return Columns.orNone(given);
            }
        }
    }

    private static String ports(ObjectNode service) {
        StringJoiner text = new StringJoiner(",");
        for (ObjectNode port : JsonTree.objects(service.path("spec"), "ports")) {
            long nodePort = JsonTree.number(port, "nodePort", 0);
            text.add(JsonTree.scalar(port.path("port")) + (nodePort == 0 ? "" : ":" + nodePort) + "/"
                    + JsonTree.text(port, "protocol"));
        }
        return Columns.orNone(text.toString());
    }
}
