package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.AddressValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about services. Cluster addresses and node ports are given by the allocator of the API server. */
final class ServiceStrategy extends ObjectStrategy {
    private static final int AGENT_PORT = 10250;
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final List<String> TYPES = List.of("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
    private static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");
    private static final int CLIENT_IP_SECONDS = 10800;

    ServiceStrategy() {
        super(Scope.NAMESPACED, Shape.STATUS, NameValidation::label);
    }

    @Override
    public void setDefaults(ObjectNode service) {
        for (ObjectNode one : JsonTreeAccessors.objects(service.path("status").path("loadBalancer"), "ingress")) {
            if (!JsonTreeAccessors.text(one, "ip").isEmpty()) {
                JsonTreeAccessors.defaultChoice(one, "ipMode", "VIP");
            }
        }
        if (!(service.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        JsonTreeAccessors.defaultText(spec, "sessionAffinity", "None");
        JsonTreeAccessors.defaultText(spec, "type", "ClusterIP");
        String type = JsonTreeAccessors.text(spec, "type");
        if (JsonTreeAccessors.text(spec, "sessionAffinity").equals("ClientIP")) {
            ObjectNode clientIp =
                    JsonTreeAccessors.child(JsonTreeAccessors.child(spec, "sessionAffinityConfig"), "clientIP");
            JsonTreeAccessors.defaultNumber(clientIp, "timeoutSeconds", CLIENT_IP_SECONDS);
        } else {
            spec.remove("sessionAffinityConfig");
        }
        for (ObjectNode port : JsonTreeAccessors.objects(spec, "ports")) {
            JsonTreeAccessors.defaultText(port, "protocol", "TCP");
            JsonNode target = port.path("targetPort");
            boolean unset = target.isMissingNode()
                    || target.isString() && target.asString().isEmpty()
                    || target.isIntegralNumber() && target.asLong() == 0;
            if (unset && port.has("port")) {
                port.set("targetPort", port.get("port"));
            }
        }
        boolean fromOutside = type.equals("NodePort") || type.equals("LoadBalancer");
        boolean reachable =
                fromOutside || type.equals("ClusterIP") && !JsonTreeAccessors.isEmpty(spec.path("externalIPs"));
        if (reachable) {
            JsonTreeAccessors.defaultText(spec, "externalTrafficPolicy", "Cluster");
        }
        if (type.equals("ClusterIP") || fromOutside) {
            JsonTreeAccessors.defaultChoice(spec, "internalTrafficPolicy", "Cluster");
        }
        if (type.equals("LoadBalancer")) {
            JsonTreeAccessors.defaultFlag(spec, "allocateLoadBalancerNodePorts", true);
        }
        JsonTreeAccessors.child(JsonTreeAccessors.child(service, "status"), "loadBalancer");
    }

    @Override
    public void prepareForUpdate(ObjectNode service, ObjectNode old) {
        super.prepareForUpdate(service, old);
        if (service.get("spec") instanceof ObjectNode spec && old.get("spec") instanceof ObjectNode before) {
            ServiceUpdateDefaults.keepAllocated(spec, before);
            ServiceUpdateDefaults.dropUnfit(spec, before);
            if (!JsonTreeAccessors.text(spec, "type").equals("LoadBalancer")
                    && !JsonTreeAccessors.isEmpty(service.path("status").path("loadBalancer"))) {
                ObjectNode status = JsonTreeAccessors.child(service, "status").deepCopy();
                status.putObject("loadBalancer");
                service.set("status", status);
            }
        }
    }

    private static boolean needsNodePorts(JsonNode spec) {
        return ServiceUpdateDefaults.isReachedAtNodes(spec);
    }

    @Override
    public void prepareForCreate(ObjectNode service, java.time.Instant now) {
        super.prepareForCreate(service, now);
        service.set("status", Json.object().set("loadBalancer", Json.object()));
    }

    @Override
    public void validate(ObjectNode service, FieldErrors errors) {
        super.validate(service, errors);
        JsonNode spec = service.path("spec");
        ValueValidation.oneOf(spec, "type", TYPES, SPEC, errors);
        ValueValidation.oneOf(spec, "sessionAffinity", List.of("ClientIP", "None"), SPEC, errors);
        ValueValidation.oneOf(spec, "externalTrafficPolicy", List.of("Cluster", "Local"), SPEC, errors);
        ValueValidation.oneOf(spec, "internalTrafficPolicy", List.of("Cluster", "Local"), SPEC, errors);
        ValueValidation.oneOf(
                spec, "ipFamilyPolicy", List.of("PreferDualStack", "RequireDualStack", "SingleStack"), SPEC, errors);
        ValueValidation.within(
                spec.path("sessionAffinityConfig").path("clientIP"),
                "timeoutSeconds",
                1,
                86400,
                SPEC.child("sessionAffinityConfig", "clientIP"),
                errors);
        MetadataValidation.labels(spec.path("selector"), SPEC.child("selector"), errors);
        String clusterIp = JsonTreeAccessors.text(spec, "clusterIP");
        boolean headless = clusterIp.equals("None");
        if (JsonTreeAccessors.text(spec, "type").equals("ExternalName")) {
            external(spec, clusterIp, errors);
        } else if (JsonTreeAccessors.isEmpty(spec.path("ports")) && !headless) {
            errors.required(SPEC.child("ports"), "");
        }
        if (!clusterIp.isEmpty() && !headless && !AddressValidation.isIp(clusterIp)) {
            errors.invalid(
                    SPEC.child("clusterIPs").index(0), clusterIp, "must be empty, 'None', or a valid IP address");
        }
        if (headless && needsNodePorts(spec)) {
            errors.invalid(
                    SPEC.child("clusterIPs").index(0),
                    clusterIp,
                    "may not be set to 'None' for " + JsonTreeAccessors.text(spec, "type") + " services");
        }
        ServiceTrafficValidation.validate(service, errors);
        ports(spec, errors);
    }

    private static void external(JsonNode spec, String clusterIp, FieldErrors errors) {
        if (!clusterIp.isEmpty()) {
            errors.forbidden(SPEC.child("clusterIPs"), "may not be set when `type` is 'ExternalName'");
        }
        for (String field : List.of("ipFamilies", "ipFamilyPolicy")) {
            if (spec.has(field)) {
                errors.forbidden(SPEC.child(field), "may not be set when `type` is 'ExternalName'");
            }
        }
        String name = JsonTreeAccessors.text(spec, "externalName");
        String plain = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        String fault = plain.isEmpty() ? null : NameValidation.subdomain(plain);
        if (plain.isEmpty()) {
            errors.required(SPEC.child("externalName"), "");
        } else if (fault != null) {
            errors.invalid(SPEC.child("externalName"), name, fault);
        }
    }

    private static void ports(JsonNode spec, FieldErrors errors) {
        JsonNode ports = spec.path("ports");
        Set<String> names = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        Set<String> nodePorts = new HashSet<>();
        int index = 0;
        for (ObjectNode port : JsonTreeAccessors.objects(ports)) {
            FieldPath at = SPEC.child("ports").index(index++);
            String name = JsonTreeAccessors.text(port, "name");
            if (name.isEmpty()) {
                if (ports.size() > 1) {
                    errors.required(at.child("name"), "");
                }
            } else {
                String fault = NameValidation.label(name);
                if (fault != null) {
                    errors.invalid(at.child("name"), name, fault);
                } else if (!names.add(name)) {
                    errors.duplicate(at.child("name"), port.path("name"));
                }
            }
            ValueValidation.port(port.path("port"), at.child("port"), errors);
            if (JsonTreeAccessors.text(spec, "type").equals("LoadBalancer")
                    && JsonTreeAccessors.number(port, "port", 0) == AGENT_PORT) {
                errors.invalid(
                        at.child("port"),
                        port.path("port"),
                        "may not expose port " + AGENT_PORT + " externally since it is used by kubelet");
            }
            ValueValidation.oneOf(port, "protocol", PROTOCOLS, at, errors);
            ValueValidation.portOrName(port.path("targetPort"), at.child("targetPort"), errors);
            String protocol = JsonTreeAccessors.text(port, "protocol");
            if (!numbers.add(protocol + JsonTreeAccessors.number(port, "port", 0))) {
                errors.duplicate(at, Json.object().put("protocol", protocol).set("port", port.path("port")));
            }
            long nodePort = JsonTreeAccessors.number(port, "nodePort", 0);
            if (nodePort != 0) {
                ValueValidation.port(port.path("nodePort"), at.child("nodePort"), errors);
                if (!needsNodePorts(spec)) {
                    errors.forbidden(at.child("nodePort"), "may not be used when `type` is 'ClusterIP'");
                } else if (!nodePorts.add(protocol + nodePort)) {
                    errors.duplicate(at.child("nodePort"), port.path("nodePort"));
                }
            }
        }
    }

    @Override
    public List<String> warnings(ObjectNode service) {
        return ServiceWarnings.of(service);
    }

    @Override
    public void validateUpdate(ObjectNode service, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(service, old, errors);
        JsonNode spec = service.path("spec");
        JsonNode before = old.path("spec");
        boolean external = JsonTreeAccessors.text(spec, "type").equals("ExternalName")
                || JsonTreeAccessors.text(before, "type").equals("ExternalName");
        boolean balanced = JsonTreeAccessors.text(spec, "type").equals("LoadBalancer");
        if (balanced && JsonTreeAccessors.text(before, "type").equals("LoadBalancer")) {
            ValueValidation.immutable(spec, before, "loadBalancerClass", SPEC, errors);
        }
        long healthCheck = JsonTreeAccessors.number(before, "healthCheckNodePort", 0);
        if (balanced
                && healthCheck != 0
                && JsonTreeAccessors.text(spec, "externalTrafficPolicy").equals("Local")
                && JsonTreeAccessors.number(spec, "healthCheckNodePort", 0) != healthCheck) {
            errors.forbidden(SPEC.child("healthCheckNodePort"), "field is immutable");
        }
        if (!external && !JsonTreeAccessors.text(before, "clusterIP").isEmpty()) {
            ServiceIpValidation.validateUpdate(spec, before, errors);
        }
    }

    @Override
    public void validateStatusUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(object, old, errors);
        if (JsonTreeAccessors.text(object, "spec", "type").equals("LoadBalancer")) {
            LoadBalancerStatus.validateUpdate(object, old, errors);
        } else {
            JsonNode ingress = object.at("/status/loadBalancer/ingress");
            if (!JsonTreeAccessors.isEmpty(ingress) && !ingress.equals(old.at("/status/loadBalancer/ingress"))) {
                errors.forbidden(
                        FieldPath.of("status").child("loadBalancer", "ingress"),
                        "may only be used when `spec.type` is 'LoadBalancer'");
            }
        }
    }
}
