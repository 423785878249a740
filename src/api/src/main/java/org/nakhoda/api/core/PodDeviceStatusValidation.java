package org.nakhoda.api.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates the parts of a pod's status that name its ResourceClaims and report the health of its devices. */
final class PodDeviceStatusValidation {
    private static final FieldPath STATUS = FieldPath.of("status");
    private static final List<String> HEALTH = List.of("Healthy", "Unhealthy", "Unknown");
    /** In code points, which is where agents cut a driver's message. Kubernetes counts bytes. */
    private static final int MAX_MESSAGE = 1024;

    private PodDeviceStatusValidation() {}

    static void validate(ObjectNode pod, FieldErrors errors) {
        Map<String, JsonNode> containers = new HashMap<>();
        for (String list : List.of("containers", "initContainers")) {
            JsonTreeAccessors.objects(pod.path("spec"), list)
                    .forEach(one -> containers.put(JsonTreeAccessors.text(one, "name"), one));
        }
        claims(pod, errors);
        extendedClaim(pod.path("status").path("extendedResourceClaimStatus"), containers, errors);
        for (String list : List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")) {
            int index = 0;
            for (ObjectNode status : JsonTreeAccessors.objects(pod.path("status"), list)) {
                JsonNode allocated = status.path("allocatedResourcesStatus");
                FieldPath path = STATUS.child(list).index(index++).child("allocatedResourcesStatus");
                if (list.startsWith("ephemeral") && !JsonTreeAccessors.isEmpty(allocated)) {
                    errors.forbidden(path, "must not be specified in container status");
                    continue;
                }
                JsonNode container = containers.get(JsonTreeAccessors.text(status, "name"));
                for (int i = 0; i < allocated.size(); i++) {
                    String name = JsonTreeAccessors.text(allocated.get(i), "name");
                    if (container != null && !uses(container, name)) {
                        errors.invalid(
                                path.index(i).child("name"),
                                name,
                                "must match one of the container's resource requests, or one of its claims as claim:NAME or claim:NAME/REQUEST");
                    }
                    health(allocated.get(i), path.index(i), errors);
                }
            }
        }
    }

    private static void claims(ObjectNode pod, FieldErrors errors) {
        Set<String> declared = new HashSet<>();
        JsonTreeAccessors.objects(pod.path("spec"), "resourceClaims")
                .forEach(claim -> declared.add(JsonTreeAccessors.text(claim, "name")));
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (ObjectNode claim : JsonTreeAccessors.objects(pod.path("status"), "resourceClaimStatuses")) {
            FieldPath at = STATUS.child("resourceClaimStatuses").index(index++);
            if (!declared.contains(JsonTreeAccessors.text(claim, "name"))) {
                errors.invalid(
                        at.child("name"),
                        claim.path("name"),
                        "must match the name of an entry in `spec.resourceClaims`");
            }
            if (!seen.add(JsonTreeAccessors.text(claim, "name"))) {
                errors.duplicate(at.child("name"), claim.path("name"));
            }
            if (claim.hasNonNull("resourceClaimName")) {
                name(claim, "resourceClaimName", NameValidation::subdomain, at, errors);
            }
        }
    }

    private static void extendedClaim(JsonNode claim, Map<String, JsonNode> containers, FieldErrors errors) {
        if (!claim.isObject()) {
            return;
        }
        FieldPath path = STATUS.child("extendedResourceClaimStatus");
        if (ValueValidation.required(claim, "resourceClaimName", path, errors)) {
            name(claim, "resourceClaimName", NameValidation::subdomain, path, errors);
        }
        if (JsonTreeAccessors.isEmpty(claim.path("requestMappings"))) {
            errors.required(path.child("requestMappings"), "at least one request mapping is required");
        }
        Set<JsonNode> seen = new HashSet<>();
        int index = 0;
        for (ObjectNode mapping : JsonTreeAccessors.objects(claim, "requestMappings")) {
            FieldPath at = path.child("requestMappings").index(index++);
            JsonNode container = containers.get(JsonTreeAccessors.text(mapping, "containerName"));
            if (container == null) {
                errors.invalid(
                        at.child("containerName"), mapping.path("containerName"), "must match the name of a container");
            } else if (!container
                    .path("resources")
                    .path("requests")
                    .has(JsonTreeAccessors.text(mapping, "resourceName"))) {
                errors.invalid(
                        at.child("resourceName"),
                        mapping.path("resourceName"),
                        "must match one of the container's resource requests");
            }
            // Kubernetes reports this one without the index
            name(mapping, "requestName", NameValidation::label, path, errors);
            if (!seen.add(mapping)) {
                List.of("containerName", "resourceName", "requestName")
                        .forEach(field -> errors.duplicate(at.child(field), mapping.path(field)));
            }
        }
    }

    private static void name(
            JsonNode parent, String field, UnaryOperator<String> rule, FieldPath path, FieldErrors errors) {
        String error = rule.apply(JsonTreeAccessors.text(parent, field));
        if (error != null) {
            errors.invalid(path.child(field), JsonTreeAccessors.text(parent, field), error);
        }
    }

    private static boolean uses(JsonNode container, String resource) {
        JsonNode resources = container.path("resources");
        return resources.path("requests").has(resource)
                || resources.path("claims").valueStream().anyMatch(claim -> {
                    String request = JsonTreeAccessors.text(claim, "request");
                    return resource.equals("claim:" + JsonTreeAccessors.text(claim, "name")
                            + (request.isEmpty() ? "" : "/" + request));
                });
    }

    private static void health(JsonNode resource, FieldPath path, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (ObjectNode device : JsonTreeAccessors.objects(resource, "resources")) {
            FieldPath at = path.child("resources").index(index++);
            if (!HEALTH.contains(JsonTreeAccessors.text(device, "health"))) {
                errors.notSupported(at.child("health"), device.path("health"), HEALTH);
            }
            if (device.hasNonNull("message")
                    && ValueValidation.required(device, "message", at, errors)
                    && JsonTreeAccessors.text(device, "message").codePoints().count() > MAX_MESSAGE) {
                errors.tooLong(at.child("message"), MAX_MESSAGE);
            }
            if (!seen.add(JsonTreeAccessors.text(device, "resourceID"))) {
                errors.duplicate(at.child("resourceID"), device.path("resourceID"));
            }
        }
    }
}
