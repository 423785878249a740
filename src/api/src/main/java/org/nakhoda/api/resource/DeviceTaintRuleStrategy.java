package org.nakhoda.api.resource;

import java.util.List;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.storage.DriverNames;
import org.nakhoda.api.validation.ConditionValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates DeviceTaintRules. */
final class DeviceTaintRuleStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final FieldPath SELECTOR = SPEC.child("deviceSelector");
    private static final FieldPath CONDITIONS = FieldPath.of("status").child("conditions");
    private static final int MAX_CONDITIONS = 8;

    DeviceTaintRuleStrategy() {
        super(Scope.CLUSTER, Shape.SPEC_AND_STATUS, NameValidation::subdomain);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void validate(ObjectNode rule, FieldErrors errors) {
        super.validate(rule, errors);
        JsonNode selector = rule.path("spec").path("deviceSelector");
        if (selector.has("driver")) {
            DriverNames.required(selector, "driver", SELECTOR, errors);
        }
        if (selector.has("pool")) {
            DeviceNames.pool(selector, "pool", SELECTOR, errors);
        }
        if (selector.has("device")) {
            DeviceNames.label(selector, "device", SELECTOR, errors);
        }
        DeviceTaintValidation.taint(rule.path("spec").path("taint"), SPEC.child("taint"), errors);
    }

    @Override
    public void validateStatusUpdate(ObjectNode rule, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(rule, old, errors);
        JsonNode conditions = rule.path("status").path("conditions");
        if (DraLimits.holds(conditions, MAX_CONDITIONS, CONDITIONS, errors)) {
            ConditionValidation.validate(conditions, CONDITIONS, errors);
        }
    }
}
