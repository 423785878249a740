package org.nakhoda.api.discovery;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about endpoint slices. */
final class EndpointSliceStrategy extends ObjectStrategy {
    private static final int MOST_ADDRESSES = 100;
    private static final int MOST_HINTS = 8;
    private static final int MOST_PORTS = 20_000;
    private static final int MOST_ENDPOINTS = 1000;

    EndpointSliceStrategy() {
        super(Shape.SPEC);
    }

    @Override
    public void setDefaults(ObjectNode slice) {
        for (ObjectNode port : JsonTreeAccessors.objects(slice, "ports")) {
            if (JsonTreeAccessors.absent(port, "name")) {
                port.put("name", "");
            }
            JsonTreeAccessors.defaultChoice(port, "protocol", "TCP");
        }
    }

    /** Labels say whose endpoints these are. */
    @Override
    protected boolean specChanged(ObjectNode slice, ObjectNode old) {
        return super.specChanged(slice, old)
                || !slice.path("metadata")
                        .path("labels")
                        .equals(old.path("metadata").path("labels"));
    }

    @Override
    public void validate(ObjectNode slice, FieldErrors errors) {
        super.validate(slice, errors);
        if (ValueValidation.required(slice, "addressType", FieldPath.ROOT, errors)) {
            ValueValidation.oneOf(slice, "addressType", List.of("FQDN", "IPv4", "IPv6"), FieldPath.ROOT, errors);
        }
        JsonNode endpoints = slice.path("endpoints");
        if (endpoints.size() > MOST_ENDPOINTS) {
            errors.tooMany("endpoints", endpoints.size(), MOST_ENDPOINTS);
            return;
        }
        ports(slice.path("ports"), errors);
        String type = JsonTreeAccessors.text(slice, "addressType");
        int index = 0;
        for (ObjectNode endpoint : JsonTreeAccessors.objects(endpoints)) {
            FieldPath path = FieldPath.of("endpoints").index(index++);
            FieldPath at = path.child("addresses");
            String hostname = JsonTreeAccessors.text(endpoint, "hostname");
            if (endpoint.has("hostname") && NameValidation.label(hostname) != null) {
                errors.invalid(path.child("hostname"), hostname, NameValidation.label(hostname));
            }
            JsonNode addresses = endpoint.path("addresses");
            if (addresses.isEmpty()) {
                errors.required(at, "must contain at least 1 address");
            } else if (addresses.size() > MOST_ADDRESSES) {
                errors.tooMany(at, addresses.size(), MOST_ADDRESSES);
            }
            String node = JsonTreeAccessors.text(endpoint, "nodeName");
            if (endpoint.has("nodeName") && NameValidation.subdomain(node) != null) {
                errors.invalid(path.child("nodeName"), node, NameValidation.subdomain(node));
            }
            JsonNode zones = endpoint.path("hints").path("forZones");
            if (zones.size() > MOST_HINTS) {
                errors.tooMany(path.child("hints", "forZones"), zones.size(), MOST_HINTS);
            }
            int position = 0;
            for (JsonNode address : addresses) {
                address(slice, type, address.asString(""), at.index(position++), errors);
            }
        }
    }

    private static void address(ObjectNode slice, String type, String text, FieldPath path, FieldErrors errors) {
        if (!type.equals("IPv4") && !type.equals("IPv6")) {
            if (NameValidation.subdomain(text) != null) {
                errors.invalid(path, text, NameValidation.subdomain(text));
            }
            return;
        }
        IpFieldValidation.address(text, path, errors).ifPresent(ip -> {
            if (ip.isIpv4() != type.equals("IPv4")) {
                errors.invalid(path, text, "must be a valid " + type + " address");
            } else if (!ip.toString().equals(text)) {
                errors.invalid(path, text, "must be in canonical form (\"" + ip + "\")");
            } else if (!IpFieldValidation.ofTheApiServer(slice)) {
                IpFieldValidation.reachable(ip, path, errors);
            }
        });
    }

    private static void ports(JsonNode ports, FieldErrors errors) {
        if (ports.size() > MOST_PORTS) {
            errors.tooMany("ports", ports.size(), MOST_PORTS);
            return;
        }
        Set<String> names = new HashSet<>();
        int index = 0;
        for (ObjectNode port : JsonTreeAccessors.objects(ports)) {
            FieldPath at = FieldPath.of("ports").index(index++);
            String name = JsonTreeAccessors.text(port, "name");
            if (!name.isEmpty() && NameValidation.label(name) != null) {
                errors.invalid(at.child("name"), name, NameValidation.label(name));
            }
            if (!names.add(name)) {
                errors.duplicate(at.child("name"), port.path("name"));
            }
            ValueValidation.oneOf(port, "protocol", List.of("SCTP", "TCP", "UDP"), at, errors);
            String application = JsonTreeAccessors.text(port, "appProtocol");
            if (!application.isEmpty() && NameValidation.qualified(application) != null) {
                errors.invalid(at.child("appProtocol"), application, NameValidation.qualified(application));
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode slice, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(slice, old, errors);
        ValueValidation.immutable(slice, old, "addressType", FieldPath.ROOT, errors);
    }
}
