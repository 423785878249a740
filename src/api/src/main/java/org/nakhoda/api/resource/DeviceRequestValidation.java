package org.nakhoda.api.resource;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests of a claim: each for devices of one class, or for the first of several that can be had. */
final class DeviceRequestValidation {
    static final int MOST = 32;
    private static final int MOST_ALTERNATIVES = 8;
    private static final int MOST_SELECTORS = 32;
    private static final int MOST_EXPRESSION_BYTES = 10 * 1024;

    private DeviceRequestValidation() {}

    static void setDefaults(JsonNode requests) {
        for (ObjectNode request : JsonTreeAccessors.objects(requests)) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                requestDefaults(exactly);
            }
            for (ObjectNode alternative : JsonTreeAccessors.objects(request, "firstAvailable")) {
                requestDefaults(alternative);
            }
        }
    }

    private static void requestDefaults(ObjectNode request) {
        JsonTreeAccessors.defaultText(request, "allocationMode", "ExactCount");
        if (JsonTreeAccessors.text(request, "allocationMode").equals("ExactCount")) {
            JsonTreeAccessors.defaultNonZero(request, "count", 1);
        }
        for (ObjectNode toleration : JsonTreeAccessors.objects(request, "tolerations")) {
            JsonTreeAccessors.defaultText(toleration, "operator", "Equal");
        }
    }

    static void validate(JsonNode requests, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(requests, MOST, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode request : JsonTreeAccessors.objects(requests)) {
            FieldPath at = path.index(index++);
            DeviceNames.label(request, "name", at, errors);
            request(request, at, errors);
        }
        DraLimits.unique(requests, request -> JsonTreeAccessors.text(request, "name"), path, errors);
    }

    private static void request(ObjectNode request, FieldPath path, FieldErrors errors) {
        JsonNode alternatives = request.path("firstAvailable");
        boolean several = !JsonTreeAccessors.isEmpty(alternatives);
        boolean exactly = request.path("exactly").isObject();
        String rule = "exactly one of `exactly` or `firstAvailable` is required";
        if (several && exactly) {
            errors.invalid(path, request, rule);
        } else if (exactly) {
            devices(request.path("exactly"), path.child("exactly"), errors);
        } else if (!several) {
            errors.required(path, rule);
        } else if (DraLimits.holds(alternatives, MOST_ALTERNATIVES, path.child("firstAvailable"), errors)) {
            int index = 0;
            for (ObjectNode alternative : JsonTreeAccessors.objects(alternatives)) {
                FieldPath at = path.child("firstAvailable").index(index++);
                DeviceNames.label(alternative, "name", at, errors);
                devices(alternative, at, errors);
            }
            DraLimits.unique(
                    alternatives, one -> JsonTreeAccessors.text(one, "name"), path.child("firstAvailable"), errors);
        }
    }

    private static void devices(JsonNode request, FieldPath path, FieldErrors errors) {
        if (ValueValidation.required(request, "deviceClassName", path, errors)) {
            String fault = NameValidation.subdomain(JsonTreeAccessors.text(request, "deviceClassName"));
            if (fault != null) {
                errors.invalid(path.child("deviceClassName"), request.path("deviceClassName"), fault);
            }
        }
        selectors(request.path("selectors"), path.child("selectors"), errors);
        count(request, path, errors);
        DeviceTaintValidation.tolerations(request.path("tolerations"), path.child("tolerations"), errors);
    }

    private static void count(JsonNode request, FieldPath path, FieldErrors errors) {
        long count = JsonTreeAccessors.number(request, "count", 0);
        switch (JsonTreeAccessors.text(request, "allocationMode")) {
            case "All" -> {
                if (count != 0) {
                    errors.invalid(
                            path.child("count"),
                            request.path("count"),
                            "must not be specified when allocationMode is 'All'");
                }
            }
            case "ExactCount" -> {
                if (count <= 0) {
                    errors.invalid(path.child("count"), request.path("count"), "must be greater than zero");
                }
            }
            default ->
                errors.notSupported(
                        path.child("allocationMode"), request.path("allocationMode"), List.of("All", "ExactCount"));
        }
    }

    /** That the expressions can be understood is found out where their language is known. */
    static void selectors(JsonNode selectors, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(selectors, MOST_SELECTORS, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode selector : JsonTreeAccessors.objects(selectors)) {
            FieldPath at = path.index(index++).child("cel");
            if (!selector.path("cel").isObject()) {
                errors.required(at, "");
            } else if (JsonTreeAccessors.text(selector, "cel", "expression").length() > MOST_EXPRESSION_BYTES) {
                errors.tooLong(at.child("expression"), MOST_EXPRESSION_BYTES);
            }
        }
    }
}
