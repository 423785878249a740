package org.nakhoda.api.core;

import java.util.List;
import java.util.TreeSet;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.AddressValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Where a load balancer answers, as the status of a service or an ingress says it. */
public final class LoadBalancerStatus {
    private static final FieldPath INGRESS = FieldPath.of("status").child("loadBalancer", "ingress");

    private LoadBalancerStatus() {}

    /** The addresses and names, sorted, each once. */
    public static String shown(JsonNode object) {
        TreeSet<String> shown = new TreeSet<>();
        for (ObjectNode one : JsonTreeAccessors.objects(object.path("status").path("loadBalancer"), "ingress")) {
            String ip = JsonTreeAccessors.text(one, "ip");
            String name = ip.isEmpty() ? JsonTreeAccessors.text(one, "hostname") : ip;
            if (!name.isEmpty()) {
                shown.add(name);
            }
        }
        return String.join(",", shown);
    }

    /** What the old status already had may stay. */
    public static void validateUpdate(JsonNode object, JsonNode old, FieldErrors errors) {
        errors.addNew(object, old, LoadBalancerStatus::validate);
    }

    private static void validate(JsonNode object, FieldErrors errors) {
        int index = 0;
        for (ObjectNode one : JsonTreeAccessors.objects(object.path("status").path("loadBalancer"), "ingress")) {
            FieldPath at = INGRESS.index(index++);
            String ip = JsonTreeAccessors.text(one, "ip");
            if (!ip.isEmpty()) {
                IpFieldValidation.address(ip, at.child("ip"), errors);
            }
            ValueValidation.oneOf(one, "ipMode", List.of("Proxy", "VIP"), at, errors);
            if (one.has("ipMode") && ip.isEmpty()) {
                errors.forbidden(at.child("ipMode"), "may not be specified when `ip` is not set");
            }
            String hostname = JsonTreeAccessors.text(one, "hostname");
            if (AddressValidation.resemblesIp(hostname)) {
                errors.invalid(at.child("hostname"), hostname, "must be a DNS name, not an IP address");
            } else if (!hostname.isEmpty() && NameValidation.subdomain(hostname) != null) {
                errors.invalid(at.child("hostname"), hostname, NameValidation.subdomain(hostname));
            }
        }
    }
}
