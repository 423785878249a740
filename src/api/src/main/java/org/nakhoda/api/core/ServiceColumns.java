package org.nakhoda.api.core;

import java.util.StringJoiner;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get services}. */
final class ServiceColumns {
    private ServiceColumns() {}

    static Column[] columns() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text("Type", "Type of the service", s -> JsonTreeAccessors.text(s, "spec", "type")),
            ColumnFactories.text(
                    "Cluster-IP",
                    "Address within the cluster",
                    s -> ColumnFactories.orNone(JsonTreeAccessors.text(s, "spec", "clusterIP"))),
            ColumnFactories.text("External-IP", "External addresses or name", ServiceColumns::external),
            ColumnFactories.text("Port(s)", "Ports, node ports after a colon", ServiceColumns::ports),
            ColumnFactories.AGE,
            ColumnFactories.wide(
                    "Selector",
                    "Label selector of its pods",
                    s -> ColumnFactories.labels(s.path("spec").path("selector")))
        };
    }

    private static String external(ObjectNode service) {
        JsonNode spec = service.path("spec");
        String given = ColumnFactories.joined(spec.path("externalIPs"));
        switch (JsonTreeAccessors.text(spec, "type")) {
            case "ExternalName" -> {
                return JsonTreeAccessors.text(spec, "externalName");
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
                return ColumnFactories.orNone(given);
            }
        }
    }

    private static String ports(ObjectNode service) {
        StringJoiner text = new StringJoiner(",");
        for (ObjectNode port : JsonTreeAccessors.objects(service.path("spec"), "ports")) {
            long nodePort = JsonTreeAccessors.number(port, "nodePort", 0);
            text.add(JsonTreeAccessors.scalar(port.path("port")) + (nodePort == 0 ? "" : ":" + nodePort) + "/"
                    + JsonTreeAccessors.text(port, "protocol"));
        }
        return ColumnFactories.orNone(text.toString());
    }
}
