package org.nakhoda.api.apiextensions;

import java.util.List;
import java.util.Locale;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about declarations: their names, exactly one stored version, and schemas that are structural. */
final class CustomResourceDefinitionStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");

    CustomResourceDefinitionStrategy() {
        super(Scope.CLUSTER, Shape.SPEC_AND_STATUS, NameValidation::subdomain);
    }

    @Override
    public void setDefaults(ObjectNode definition) {
        ObjectNode spec = JsonTreeAccessors.child(definition, "spec");
        if (spec.get("names") instanceof ObjectNode names) {
            String kind = JsonTreeAccessors.text(names, "kind");
            if (!kind.isEmpty()) {
                JsonTreeAccessors.defaultText(names, "singular", kind.toLowerCase(Locale.ROOT));
                JsonTreeAccessors.defaultText(names, "listKind", kind + "List");
            }
        }
        if (JsonTreeAccessors.absent(spec, "conversion")) {
            spec.putObject("conversion").put("strategy", "None");
        }
        JsonNode conversion = spec.path("conversion");
        if (conversion.path("webhook").path("clientConfig").get("service") instanceof ObjectNode service) {
            JsonTreeAccessors.defaultNumber(service, "port", 443);
        }
    }

    @Override
    public void validate(ObjectNode definition, FieldErrors errors) {
        super.validate(definition, errors);
        JsonNode spec = definition.path("spec");
        CrdValidation.names(definition, errors);
        if (ValueValidation.required(spec, "scope", SPEC, errors)) {
            ValueValidation.oneOf(spec, "scope", List.of("Cluster", "Namespaced"), SPEC, errors);
        }
        if (JsonTreeAccessors.flag(spec, "preserveUnknownFields")) {
            errors.invalid(
                    SPEC.child("preserveUnknownFields"),
                    spec.path("preserveUnknownFields"),
                    "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema"
                            + " instead");
        }
        CrdValidation.versions(spec, errors);
        validateVersions(spec, errors);
    }

    private static void validateVersions(JsonNode spec, FieldErrors errors) {
        int at = 0;
        for (ObjectNode version : JsonTreeAccessors.objects(spec, "versions")) {
            CrdVersionFeaturesValidation.check(version, SPEC.child("versions").index(at++), errors);
        }
    }

    @Override
    public void validateCreate(ObjectNode definition, FieldErrors errors) {
        super.validateCreate(definition, errors);
        CrdValidation.ownName(definition, errors);
        ConversionValidation.check(definition.path("spec"), MissingNode.getInstance(), errors);
        CrdValidation.approval(definition, errors);
        CrdSchemas.of(definition).forEach(declared -> declared.judge(true, errors));
    }

    /** Schemas that were stored are not judged by what they were not judged by before. */
    private static void validateSchemas(ObjectNode definition, ObjectNode old, FieldErrors errors) {
        List<CrdSchemas> before = CrdSchemas.of(old);
        List<CrdSchemas> now = CrdSchemas.of(definition);
        if (schemas(now).equals(schemas(before))) {
            return;
        }
        boolean structural = before.stream().allMatch(declared -> StructuralSchemaCheck.hold(declared.schema()));
        now.forEach(declared -> declared.judge(structural, errors));
    }

    private static List<JsonNode> schemas(List<CrdSchemas> declared) {
        return declared.stream().map(CrdSchemas::schema).toList();
    }

    @Override
    public void validateUpdate(ObjectNode definition, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(definition, old, errors);
        validateSchemas(definition, old, errors);
        ConversionValidation.check(definition.path("spec"), old.path("spec"), errors);
        CrdValidation.immutable(definition, old, errors);
        if (old.path("status").has("storedVersions")) {
            CrdValidation.storedVersions(definition, errors);
        }
        if (ApiApprovalAnnotation.of(old).state() != ApiApprovalAnnotation.State.MISSING
                && ApiApprovalAnnotation.of(old).state() != ApiApprovalAnnotation.State.INVALID) {
            CrdValidation.approval(definition, errors);
        }
    }

    @Override
    public void validateStatusUpdate(ObjectNode definition, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(definition, old, errors);
        CrdValidation.storedVersions(definition, errors);
        CrdValidation.wellFormed(
                definition.path("status").path("acceptedNames"),
                FieldPath.of("status").child("acceptedNames"),
                errors);
    }

    /** The deletion of a definition always takes two steps. */
    @Override
    public boolean deletionPending(ObjectNode definition) {
        return !definition.path("metadata").has("deletionTimestamp");
    }

    /** Objects of a kind that is to go are deleted, and no new ones are made. The definition waits for that, and only then. */
    @Override
    public void prepareForDelete(ObjectNode definition) {
        ArrayNode finalizers = JsonTreeAccessors.list(JsonTreeAccessors.child(definition, "metadata"), "finalizers");
        if (finalizers
                .valueStream()
                .noneMatch(finalizer -> finalizer.asString("").equals(CustomResourceDefinitionKind.CLEANUP))) {
            finalizers.add(CustomResourceDefinitionKind.CLEANUP);
        }
        ObjectNode status = JsonTreeAccessors.child(definition, "status");
        CrdConditions.set(
                status,
                "Terminating",
                true,
                "InstanceDeletionInProgress",
                "CustomResource deletion is in progress",
                JsonTreeAccessors.text(definition, "metadata", "deletionTimestamp"));
    }
}
