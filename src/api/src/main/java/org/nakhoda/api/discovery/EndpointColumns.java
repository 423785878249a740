package org.nakhoda.api.discovery;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Addresses and ports in one cell: the first few, and how many more there are. */
public final class EndpointColumns {
    private static final int SHOWN = 3;

    private EndpointColumns() {}

    /** An Endpoints object's addresses, each with its ports. */
    public static String endpoints(ObjectNode endpoints) {
        List<String> all = new ArrayList<>();
        for (ObjectNode subset : JsonTreeAccessors.objects(endpoints, "subsets")) {
            JsonNode ports = subset.path("ports");
            if (ports.isEmpty()) {
                JsonTreeAccessors.objects(subset, "addresses")
                        .forEach(address -> all.add(JsonTreeAccessors.text(address, "ip")));
            }
            for (ObjectNode port : JsonTreeAccessors.objects(ports)) {
                for (ObjectNode address : JsonTreeAccessors.objects(subset, "addresses")) {
                    String ip = JsonTreeAccessors.text(address, "ip");
                    String host = ip.indexOf(':') >= 0 ? "[" + ip + "]" : ip;
                    all.add(host + ":" + JsonTreeAccessors.scalar(port.path("port")));
                }
            }
        }
        return firstFew(all, ColumnFactories.NONE);
    }

    static String addresses(ObjectNode slice) {
        List<String> all = new ArrayList<>();
        for (ObjectNode endpoint : JsonTreeAccessors.objects(slice, "endpoints")) {
            endpoint.path("addresses").forEach(address -> all.add(JsonTreeAccessors.scalar(address)));
        }
        return firstFew(all, "<unset>");
    }

    static String ports(ObjectNode slice) {
        List<String> all = new ArrayList<>();
        for (ObjectNode port : JsonTreeAccessors.objects(slice, "ports")) {
            String number = JsonTreeAccessors.scalar(port.path("port"));
            String shown = number.isEmpty() ? JsonTreeAccessors.text(port, "name") : number;
            all.add(shown.isEmpty() ? "*" : shown);
        }
        return firstFew(all, "<unset>");
    }

    private static String firstFew(List<String> all, String none) {
        if (all.isEmpty()) {
            return none;
        }
        String shown = String.join(",", all.subList(0, Math.min(SHOWN, all.size())));
        return all.size() > SHOWN ? shown + " + " + (all.size() - SHOWN) + " more..." : shown;
    }
}
