package org.nakhoda.api.storagemigration;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.ConditionValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates StorageVersionMigrations. The spec is immutable, and an outcome is final. */
final class StorageVersionMigrationStrategy extends ObjectStrategy {
    private static final FieldPath RESOURCE = FieldPath.of("spec").child("resource");
    private static final FieldPath STATUS = FieldPath.of("status");
    private static final FieldPath CONDITIONS = STATUS.child("conditions");
    private static final List<String> OUTCOMES =
            List.of(StorageVersionMigrationKind.SUCCEEDED, StorageVersionMigrationKind.FAILED);

    StorageVersionMigrationStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::subdomain);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void validate(ObjectNode migration, FieldErrors errors) {
        super.validate(migration, errors);
        JsonNode resource = migration.path("spec").path("resource");
        ValueValidation.required(resource, "resource", RESOURCE, errors);
        name(resource, "resource", NameValidation::dns1035Label, errors);
        name(resource, "group", NameValidation::subdomain, errors);
    }

    private static void name(JsonNode resource, String field, NameValidation.Rule rule, FieldErrors errors) {
        String name = JsonTreeAccessors.text(resource, field);
        String error = name.isEmpty() ? null : rule.fault(name);
        if (error != null) {
            errors.invalid(RESOURCE.child(field), name, error);
        }
    }

    @Override
    public void validateUpdate(ObjectNode migration, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(migration, old, errors);
        ValueValidation.immutable(migration, old, "spec", FieldPath.ROOT, errors);
    }

    @Override
    public void validateStatusUpdate(ObjectNode migration, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(migration, old, errors);
        JsonNode status = migration.path("status");
        String version = JsonTreeAccessors.text(status, "resourceVersion");
        if (!version.matches("|[1-9][0-9]*")) {
            errors.invalid(STATUS.child("resourceVersion"), version, "must be a positive integer");
        }
        if (old.path("status").has("resourceVersion")) {
            ValueValidation.immutable(status, old.path("status"), "resourceVersion", STATUS, errors);
        }
        JsonNode conditions = status.path("conditions");
        ConditionValidation.validate(conditions, CONDITIONS, errors);
        if (OUTCOMES.stream().allMatch(type -> StorageVersionMigrationKind.is(migration, type))) {
            errors.invalid(CONDITIONS, conditions, "Succeeded and Failed must not both be true");
        }
        for (String type : OUTCOMES) {
            if (StorageVersionMigrationKind.is(old, type) && !StorageVersionMigrationKind.is(migration, type)) {
                errors.invalid(CONDITIONS, conditions, type + " must stay true");
            }
        }
    }
}
