package org.nakhoda.api.scheduling;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.node.ObjectNode;

/** What is special about priority classes. */
final class PriorityClassStrategy extends ObjectStrategy {
    private static final long HIGHEST_FOR_USERS = 1_000_000_000;
    private static final List<String> SYSTEM = List.of("system-node-critical", "system-cluster-critical");

    PriorityClassStrategy() {
        super(Scope.CLUSTER, Shape.SPEC, NameValidation::subdomain);
    }

    @Override
    public void setDefaults(ObjectNode priorityClass) {
        JsonTreeAccessors.defaultChoice(priorityClass, "preemptionPolicy", "PreemptLowerPriority");
    }

    /** The generation stays the first one. */
    @Override
    protected boolean specChanged(ObjectNode priorityClass, ObjectNode old) {
        return false;
    }

    @Override
    public void validate(ObjectNode priorityClass, FieldErrors errors) {
        super.validate(priorityClass, errors);
        String name = JsonTreeAccessors.text(priorityClass, "metadata", "name");
        if (name.startsWith("system-")) {
            if (!SYSTEM.contains(name)) {
                errors.forbidden(
                        "metadata.name", "names with the prefix 'system-' are reserved for system priority classes");
            }
        } else if (JsonTreeAccessors.number(priorityClass, "value", 0) > HIGHEST_FOR_USERS) {
            errors.forbidden("value", "maximum allowed value of a user defined priority is " + HIGHEST_FOR_USERS);
        }
        if (!ValueValidation.required(priorityClass, "preemptionPolicy", FieldPath.ROOT, errors)) {
            return;
        }
        ValueValidation.oneOf(
                priorityClass, "preemptionPolicy", List.of("Never", "PreemptLowerPriority"), FieldPath.ROOT, errors);
    }

    @Override
    public void validateUpdate(ObjectNode priorityClass, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(priorityClass, old, errors);
        if (JsonTreeAccessors.number(priorityClass, "value", 0) != JsonTreeAccessors.number(old, "value", 0)) {
            errors.forbidden("value", "may not be changed in an update.");
        }
        ValueValidation.immutable(priorityClass, old, "preemptionPolicy", FieldPath.ROOT, errors);
    }
}
