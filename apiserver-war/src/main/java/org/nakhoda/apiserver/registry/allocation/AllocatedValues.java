package org.nakhoda.apiserver.registry.allocation;

import java.util.LinkedHashSet;
import java.util.Set;
import org.nakhoda.api.validation.AddressValidation;
import tools.jackson.databind.JsonNode;

/**
 * The cluster IPs and node ports that a Service holds.
 *
 * @param addresses in canonical form
 */
record AllocatedValues(Set<String> addresses, Set<Integer> ports) {
    static final AllocatedValues NONE = new AllocatedValues(Set.of(), Set.of());

    static AllocatedValues of(JsonNode service) {
        JsonNode spec = service.path("spec");
        Set<String> addresses = new LinkedHashSet<>();
        spec.path("clusterIPs").forEach(address -> add(address.asString(""), addresses));
        add(spec.path("clusterIP").asString(""), addresses);
        Set<Integer> ports = new LinkedHashSet<>();
        spec.path("ports").forEach(port -> add(port.path("nodePort").asInt(0), ports));
        add(spec.path("healthCheckNodePort").asInt(0), ports);
        return new AllocatedValues(addresses, ports);
    }

    static AllocatedValues ofAddress(String canonical) {
        return new AllocatedValues(Set.of(canonical), Set.of());
    }

    /** One text for each address, however it was written. */
    static String canonical(String address) {
        return AddressValidation.isIpv6(address) ? AddressValidation.canonicalIpv6(address) : address;
    }

    private static void add(String address, Set<String> into) {
        if (!address.isEmpty() && !address.equals("None")) {
            into.add(canonical(address));
        }
    }

    private static void add(int port, Set<Integer> into) {
        if (port > 0) {
            into.add(port);
        }
    }
}
