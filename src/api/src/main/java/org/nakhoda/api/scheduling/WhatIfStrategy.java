package org.nakhoda.api.scheduling;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A WhatIf asks one thing, and always the same. */
final class WhatIfStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final List<String> CHANGES = List.of("drain", "addNodeLike", "removeZone", "scale");
    private static final int MOST_REPLICAS = 100_000;

    WhatIfStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::subdomain);
    }

    @Override
    public void validate(ObjectNode question, FieldErrors errors) {
        super.validate(question, errors);
        JsonNode spec = question.path("spec");
        if (CHANGES.stream().filter(spec::has).count() != 1) {
            errors.required(SPEC, "exactly one of " + String.join(", ", CHANGES));
        }
        if (spec.has("scale")) {
            JsonNode scale = spec.path("scale");
            FieldPath at = SPEC.child("scale");
            if (ValueValidation.required(scale, "kind", at, errors)) {
                ValueValidation.oneOf(scale, "kind", List.of("Deployment", "ReplicaSet", "StatefulSet"), at, errors);
            }
            for (String field : List.of("namespace", "name")) {
                String fault = NameValidation.subdomain(JsonTreeAccessors.text(scale, field));
                if (fault != null) {
                    errors.invalid(at.child(field), JsonTreeAccessors.text(scale, field), fault);
                }
            }
            ValueValidation.within(scale, "replicas", 0, MOST_REPLICAS, at, errors);
        }
    }

    @Override
    public void validateUpdate(ObjectNode question, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(question, old, errors);
        ValueValidation.immutable(question, old, "spec", FieldPath.ROOT, errors);
    }
}
