package org.nakhoda.api.storage;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about the CSI drivers of a node: each is there once, and stays as it registered. */
final class CsiNodeStrategy extends ObjectStrategy {
    private static final FieldPath DRIVERS = FieldPath.of("spec").child("drivers");
    private static final int MOST_ID_BYTES = 256;

    CsiNodeStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::subdomain);
    }

    @Override
    protected ObjectNode firstStatus() {
        return null;
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void validate(ObjectNode node, FieldErrors errors) {
        super.validate(node, errors);
        Set<String> names = new HashSet<>();
        int index = 0;
        for (ObjectNode driver : JsonTreeAccessors.objects(node.path("spec"), "drivers")) {
            FieldPath at = DRIVERS.index(index++);
            DriverNames.required(driver, "name", at, errors);
            if (!names.add(JsonTreeAccessors.text(driver, "name"))) {
                errors.duplicate(at.child("name"), driver.path("name"));
            }
            if (ValueValidation.required(driver, "nodeID", at, errors)
                    && JsonTreeAccessors.text(driver, "nodeID").length() > MOST_ID_BYTES) {
                errors.invalid(
                        at.child("nodeID"), driver.path("nodeID"), "must be " + MOST_ID_BYTES + " characters or less");
            }
            ValueValidation.notNegative(driver.path("allocatable"), "count", at.child("allocatable"), errors);
            topology(driver.path("topologyKeys"), at, errors);
        }
    }

    /** @param path of the driver, which Kubernetes names for its keys */
    private static void topology(JsonNode keys, FieldPath path, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        for (JsonNode key : keys) {
            String fault = NameValidation.qualified(key.asString(""));
            if (fault != null) {
                errors.invalid(path, key, fault);
            } else if (!seen.add(key.asString(""))) {
                errors.duplicate(path, key);
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode node, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(node, old, errors);
        for (ObjectNode driver : JsonTreeAccessors.objects(node.path("spec"), "drivers")) {
            for (ObjectNode before : JsonTreeAccessors.objects(old.path("spec"), "drivers")) {
                boolean same = before.path("name").equals(driver.path("name"));
                ObjectNode rest = driver.deepCopy();
                JsonTreeAccessors.carry(before, rest, "allocatable");
                if (same && !ValueValidation.same(rest, before)) {
                    errors.invalid(DRIVERS, driver, "field is immutable");
                }
            }
        }
    }
}
