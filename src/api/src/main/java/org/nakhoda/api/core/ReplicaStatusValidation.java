package org.nakhoda.api.core;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Numbers in the status of a workload: none is negative, and no part is more than the whole. */
public final class ReplicaStatusValidation {
    private static final FieldPath STATUS = FieldPath.of("status");

    private ReplicaStatusValidation() {}

    /** @param parts the fields that count some of {@code status.replicas} */
    public static void validate(JsonNode workload, List<String> parts, FieldErrors errors) {
        JsonNode status = workload.path("status");
        long replicas = JsonTreeAccessors.number(status, "replicas", 0);
        for (String number : List.of(
                "replicas", "unavailableReplicas", "terminatingReplicas", "observedGeneration", "collisionCount")) {
            ValueValidation.notNegative(status, number, STATUS, errors);
        }
        for (String part : parts) {
            ValueValidation.notNegative(status, part, STATUS, errors);
            if (JsonTreeAccessors.number(status, part, 0) > replicas) {
                errors.invalid(STATUS.child(part), status.path(part), "cannot be greater than status.replicas");
            }
        }
        if (JsonTreeAccessors.number(status, "availableReplicas", 0)
                > JsonTreeAccessors.number(status, "readyReplicas", 0)) {
            errors.invalid(
                    STATUS.child("availableReplicas"),
                    status.path("availableReplicas"),
                    "cannot be greater than readyReplicas");
        }
    }

    /** Names that collided stay taken. */
    public static void collisions(ObjectNode workload, ObjectNode old, FieldErrors errors) {
        long before = JsonTreeAccessors.number(old.path("status"), "collisionCount", 0);
        JsonNode now = workload.path("status").path("collisionCount");
        if (before > now.asLong(0)) {
            errors.invalid(STATUS.child("collisionCount"), now.isMissingNode() ? null : now, "cannot be decremented");
        }
    }
}
