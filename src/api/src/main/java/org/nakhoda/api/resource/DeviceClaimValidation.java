package org.nakhoda.api.resource;

import java.util.HashSet;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.storage.DriverNames;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The claim to devices that claims and their templates carry. */
final class DeviceClaimValidation {
    static final int MOST_CONFIGURATIONS = 32;
    private static final int MOST_CONSTRAINTS = 32;
    private static final int MOST_PARAMETER_BYTES = 10 * 1024;

    private DeviceClaimValidation() {}

    static void setDefaults(JsonNode claimSpec) {
        DeviceRequestValidation.setDefaults(claimSpec.path("devices").path("requests"));
    }

    /** @param path of the claim's specification */
    static void validate(JsonNode claimSpec, FieldPath path, FieldErrors errors) {
        JsonNode devices = claimSpec.path("devices");
        FieldPath at = path.child("devices");
        DeviceRequestValidation.validate(devices.path("requests"), at.child("requests"), errors);
        Set<String> names = requestNames(claimSpec);
        constraints(devices.path("constraints"), names, at.child("constraints"), errors);
        configurations(devices.path("config"), MOST_CONFIGURATIONS, names, at.child("config"), errors);
    }

    /** What may be referred to: requests, and each alternative as {@code request/alternative}. */
    static Set<String> requestNames(JsonNode claimSpec) {
        Set<String> names = new HashSet<>();
        for (ObjectNode request : JsonTreeAccessors.objects(claimSpec.path("devices"), "requests")) {
            String name = JsonTreeAccessors.text(request, "name");
            names.add(name);
            JsonTreeAccessors.objects(request, "firstAvailable")
                    .forEach(alternative -> names.add(name + "/" + JsonTreeAccessors.text(alternative, "name")));
        }
        return names;
    }

    private static void constraints(JsonNode constraints, Set<String> names, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(constraints, MOST_CONSTRAINTS, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode constraint : JsonTreeAccessors.objects(constraints)) {
            FieldPath at = path.index(index++);
            references(constraint.path("requests"), names, at.child("requests"), errors);
            if (constraint.has("matchAttribute")) {
                DeviceNames.fullyQualified(constraint, "matchAttribute", at, errors);
            } else if (constraint.has("distinctAttribute")) {
                DeviceNames.fullyQualified(constraint, "distinctAttribute", at, errors);
            } else {
                errors.required(at, "exactly one of `matchAttribute` or `distinctAttribute` is required");
            }
        }
    }

    /**
     * What drivers are told about the devices.
     *
     * @param names of requests that it may be about; null where there are none
     */
    static void configurations(
            JsonNode configurations, int most, Set<String> names, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(configurations, most, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode config : JsonTreeAccessors.objects(configurations)) {
            FieldPath at = path.index(index++);
            if (names != null) {
                references(config.path("requests"), names, at.child("requests"), errors);
            }
            JsonNode opaque = config.path("opaque");
            if (opaque.isObject()) {
                DriverNames.required(opaque, "driver", at.child("opaque"), errors);
                document(opaque.path("parameters"), at.child("opaque", "parameters"), errors);
            } else {
                errors.required(at.child("opaque"), "");
            }
        }
    }

    /** An object of a driver's own kind. */
    static void document(JsonNode value, FieldPath path, FieldErrors errors) {
        if (value.isMissingNode() || value.isNull()) {
            errors.required(path, "");
        } else if (!value.isObject()) {
            errors.invalid(path, value, "must be a JSON object");
        } else if (value.toString().length() > MOST_PARAMETER_BYTES) {
            errors.tooLong(path, MOST_PARAMETER_BYTES);
        }
    }

    private static void references(JsonNode requests, Set<String> names, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(requests, DeviceRequestValidation.MOST, path, errors)) {
            return;
        }
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (JsonNode request : requests) {
            FieldPath at = path.index(index++);
            reference(request.asString(""), names, at, errors);
            if (!seen.add(request.asString(""))) {
                errors.duplicate(at, request);
            }
        }
    }

    static void reference(String request, Set<String> names, FieldPath path, FieldErrors errors) {
        if (!names.contains(request)) {
            errors.invalid(
                    path,
                    request,
                    "must be the name of a request in the claim, or of a request and one of its alternatives with a '/' "
                            + "between them");
        }
    }
}
