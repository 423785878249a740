package org.nakhoda.api.core;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a service says about load balancers and the way of its traffic. */
final class ServiceTrafficValidation {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final List<String> DISTRIBUTIONS = List.of("PreferClose", "PreferSameNode", "PreferSameZone");

    private static final String SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";

    private ServiceTrafficValidation() {}

    static void validate(JsonNode service, FieldErrors errors) {
        JsonNode spec = service.path("spec");
        String type = JsonTreeAccessors.text(spec, "type");
        boolean balanced = type.equals("LoadBalancer");
        boolean fromOutside = balanced || type.equals("NodePort");
        if (!type.equals("ExternalName")) {
            ServiceIpValidation.validate(spec, errors);
        }
        int index = 0;
        for (JsonNode address : spec.path("externalIPs")) {
            FieldPath at = SPEC.child("externalIPs").index(index++);
            IpFieldValidation.address(address.asString(""), at, errors)
                    .ifPresent(ip -> IpFieldValidation.reachable(ip, at, errors));
        }
        boolean reachable =
                fromOutside || type.equals("ClusterIP") && !JsonTreeAccessors.isEmpty(spec.path("externalIPs"));
        if (!reachable && spec.has("externalTrafficPolicy")) {
            errors.invalid(
                    SPEC.child("externalTrafficPolicy"),
                    spec.path("externalTrafficPolicy"),
                    "may only be set for externally-accessible services");
        }
        healthCheck(spec, balanced, errors);
        if (!balanced) {
            for (String field : List.of("allocateLoadBalancerNodePorts", "loadBalancerClass")) {
                if (spec.has(field)) {
                    errors.forbidden(SPEC.child(field), "may only be used when `type` is 'LoadBalancer'");
                }
            }
        } else if (spec.has("loadBalancerClass")) {
            String name = JsonTreeAccessors.text(spec, "loadBalancerClass");
            String fault = NameValidation.qualified(name);
            if (fault != null) {
                errors.invalid(SPEC.child("loadBalancerClass"), name, fault);
            }
        }
        if (JsonTreeAccessors.isEmpty(spec.path("loadBalancerSourceRanges"))) {
            annotatedSourceRanges(service.path("metadata").path("annotations").path(SOURCE_RANGES), balanced, errors);
        } else {
            sourceRanges(spec, balanced, errors);
        }
        ValueValidation.oneOf(spec, "trafficDistribution", DISTRIBUTIONS, SPEC, errors);
        index = 0;
        for (ObjectNode port : JsonTreeAccessors.objects(spec, "ports")) {
            FieldPath at = SPEC.child("ports").index(index++);
            String protocol = JsonTreeAccessors.text(port, "appProtocol");
            String fault = port.has("appProtocol") ? NameValidation.qualified(protocol) : null;
            if (fault != null) {
                errors.invalid(at.child("appProtocol"), protocol, fault);
            }
        }
    }

    private static void healthCheck(JsonNode spec, boolean balanced, FieldErrors errors) {
        long port = JsonTreeAccessors.number(spec, "healthCheckNodePort", 0);
        FieldPath path = SPEC.child("healthCheckNodePort");
        if (port == 0) {
            return;
        }
        if (!balanced || !JsonTreeAccessors.text(spec, "externalTrafficPolicy").equals("Local")) {
            errors.invalid(
                    path,
                    spec.path("healthCheckNodePort"),
                    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'");
        } else {
            ValueValidation.port(spec.path("healthCheckNodePort"), path, errors);
        }
    }

    private static void sourceRanges(JsonNode spec, boolean balanced, FieldErrors errors) {
        JsonNode ranges = spec.path("loadBalancerSourceRanges");
        FieldPath path = SPEC.child("loadBalancerSourceRanges");
        if (!balanced) {
            errors.forbidden(path, "may only be used when `type` is 'LoadBalancer'");
            return;
        }
        int index = 0;
        for (JsonNode range : ranges) {
            IpFieldValidation.network(range.asString("").strip(), path.index(index++), errors);
        }
    }

    private static void annotatedSourceRanges(JsonNode annotation, boolean balanced, FieldErrors errors) {
        if (annotation.isMissingNode()) {
            return;
        }
        FieldPath path = FieldPath.of("metadata").child("annotations").key(SOURCE_RANGES);
        if (!balanced) {
            errors.forbidden(path, "may only be used when `type` is 'LoadBalancer'");
        }
        String ranges = annotation.asString("");
        if (!ranges.isBlank()) {
            for (String range : ranges.split(",", -1)) {
                IpFieldValidation.network(range.strip(), path, errors);
            }
        }
    }
}
