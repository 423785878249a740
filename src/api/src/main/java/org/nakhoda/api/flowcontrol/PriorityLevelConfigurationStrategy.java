package org.nakhoda.api.flowcontrol;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about priority levels. */
final class PriorityLevelConfigurationStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final long MOST_QUEUES = 10_000_000;

    PriorityLevelConfigurationStrategy() {
        super(Scope.CLUSTER, Shape.SPEC_AND_STATUS, NameValidation::subdomain);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void setDefaults(ObjectNode level) {
        JsonNode spec = level.path("spec");
        if (spec.get("limited") instanceof ObjectNode limited) {
            JsonTreeAccessors.defaultNumber(limited, "nominalConcurrencyShares", 30);
            JsonTreeAccessors.defaultNumber(limited, "lendablePercent", 0);
            if (limited.path("limitResponse").get("queuing") instanceof ObjectNode queuing) {
                JsonTreeAccessors.defaultNonZero(queuing, "handSize", 8);
                JsonTreeAccessors.defaultNonZero(queuing, "queues", 64);
                JsonTreeAccessors.defaultNonZero(queuing, "queueLengthLimit", 50);
            }
        }
        if (spec.get("exempt") instanceof ObjectNode exempt) {
            JsonTreeAccessors.defaultNumber(exempt, "nominalConcurrencyShares", 0);
            JsonTreeAccessors.defaultNumber(exempt, "lendablePercent", 0);
        }
    }

    @Override
    public void validate(ObjectNode level, FieldErrors errors) {
        super.validate(level, errors);
        JsonNode spec = level.path("spec");
        String name = JsonTreeAccessors.text(level, "metadata", "name");
        MandatorySpecs.ofLevel(name).ifPresent(fixed -> {
            if (fixed.has("exempt") && spec instanceof ObjectNode sent) {
                JsonTreeAccessors.carry(sent, fixed, "exempt");
            }
            if (!Json.equal(fixed, spec)) {
                errors.invalid(
                        SPEC,
                        spec,
                        "spec of '" + name + "' must equal the fixed value"
                                + (name.equals("exempt") ? ", except for spec.exempt" : ""));
            }
        });
        String type = JsonTreeAccessors.text(spec, "type");
        boolean limited = type.equals("Limited");
        if (!limited && spec.has("limited")) {
            errors.forbidden(SPEC.child("limited"), "may be set only if the type is Limited");
        }
        if (type.isEmpty()) {
            errors.required(SPEC.child("type"), "must be Exempt or Limited");
            return;
        }
        if (!limited && !type.equals("Exempt")) {
            errors.notSupported(SPEC.child("type"), spec.path("type"), List.of("Exempt", "Limited"));
            return;
        }
        if (name.equals("exempt") == limited) {
            errors.invalid(SPEC.child("type"), type, "must be 'Exempt' if and only if `name` is 'exempt'");
        }
        if (limited && spec.has("exempt")) {
            errors.forbidden(SPEC.child("exempt"), "may be set only if the type is Exempt");
        }
        String own = limited ? "limited" : "exempt";
        ValueValidation.notNegative(spec.path(own), "nominalConcurrencyShares", SPEC.child(own), errors);
        ValueValidation.within(spec.path(own), "lendablePercent", 0, 100, SPEC.child(own), errors);
        if (limited) {
            if (spec.path("limited").isObject()) {
                response(spec.path("limited"), SPEC.child("limited"), errors);
            } else {
                errors.required(SPEC.child("limited"), "must not be empty when type is Limited");
            }
        }
    }

    private static void response(JsonNode limited, FieldPath path, FieldErrors errors) {
        ValueValidation.notNegative(limited, "borrowingLimitPercent", path, errors);
        JsonNode response = limited.path("limitResponse");
        FieldPath at = path.child("limitResponse");
        JsonNode queuing = response.path("queuing");
        String type = JsonTreeAccessors.text(response, "type");
        if (queuing.isObject() && !type.equals("Queue")) {
            errors.forbidden(at.child("queuing"), "may be set only if limited.limitResponse.type is Queue");
        }
        switch (type) {
            case "Reject" -> {}
            case "Queue" -> {
                if (queuing.isObject()) {
                    queuing(queuing, at.child("queuing"), errors);
                } else {
                    errors.required(at.child("queuing"), "must not be empty if limited.limitResponse.type is Limited");
                }
            }
            case "" -> errors.required(at.child("type"), "must be Queue or Reject");
            default -> errors.notSupported(at.child("type"), response.path("type"), List.of("Queue", "Reject"));
        }
    }

    private static void queuing(JsonNode queuing, FieldPath path, FieldErrors errors) {
        for (String field : List.of("queueLengthLimit", "queues", "handSize")) {
            if (JsonTreeAccessors.number(queuing, field, 0) <= 0) {
                errors.invalid(path.child(field), queuing.path(field), "must be positive");
            }
        }
        if (JsonTreeAccessors.number(queuing, "queues", 0) > MOST_QUEUES) {
            errors.invalid(path.child("queues"), queuing.path("queues"), "must not be greater than " + MOST_QUEUES);
        }
        if (JsonTreeAccessors.number(queuing, "handSize", 0) > JsonTreeAccessors.number(queuing, "queues", 0)) {
            errors.invalid(
                    path.child("handSize"),
                    queuing.path("handSize"),
                    "should not be greater than queues (" + JsonTreeAccessors.number(queuing, "queues", 0) + ")");
        }
    }
}
