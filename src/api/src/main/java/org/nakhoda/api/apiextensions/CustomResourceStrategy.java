package org.nakhoda.api.apiextensions;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** What a declaration says about its objects: defaults and validation by its schema, a status if it has the subresource. */
final class CustomResourceStrategy extends ObjectStrategy {
    private static final Set<String> STANDARD_FINALIZERS = Set.of("foregroundDeletion", "kubernetes", "orphan");

    private static final Set<String> BLOCKING_ERRORS = Set.of(
            "FieldValueNotSupported",
            "FieldValueRequired",
            "FieldValueTooLong",
            "FieldValueTooMany",
            "FieldValueTypeInvalid");

    private final JsonNode schema;
    private final CelValidationRules rules;

    CustomResourceStrategy(Scope scope, boolean status, JsonNode schema, CelValidationRules rules) {
        super(scope, status ? Shape.SPEC_AND_STATUS : Shape.SPEC, NameValidation::subdomain);
        this.schema = schema;
        this.rules = rules;
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        fillIn(schema, object);
    }

    /** Fields that are absent, and nulls where null is no value; then what is below, also below a default. */
    static void fillIn(JsonNode schema, JsonNode value) {
        if (value instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> property :
                    schema.path("properties").properties()) {
                JsonNode declared = property.getValue();
                JsonNode present = object.get(property.getKey());
                boolean absent = present == null
                        || present.isNull() && !declared.path("nullable").asBoolean(false);
                if (absent && declared.has("default")) {
                    present = declared.get("default").deepCopy();
                    object.set(property.getKey(), present);
                }
                if (present != null) {
                    fillIn(declared, present);
                }
            }
            JsonNode additional = schema.path("additionalProperties");
            if (additional.isObject()) {
                for (Map.Entry<String, JsonNode> entry : object.properties()) {
                    entry.setValue(completed(additional, entry.getValue()));
                }
            }
        } else if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, completed(schema.path("items"), array.get(i)));
            }
        }
    }

    /** An element of a list or map, or its default in place of a null that is not allowed. */
    private static JsonNode completed(JsonNode schema, JsonNode element) {
        boolean defaulted = element.isNull()
                && schema.has("default")
                && !schema.path("nullable").asBoolean(false);
        JsonNode value = defaulted ? schema.get("default").deepCopy() : element;
        fillIn(schema, value);
        return value;
    }

    /** Rules rely on the types, required fields and size limits of the schema, so they do not run if one of those is violated. */
    private void validateRules(ObjectNode object, ObjectNode old, FieldErrors errors) {
        if (errors.causes().stream().noneMatch(cause -> BLOCKING_ERRORS.contains(cause.reason()))) {
            rules.judge(object, old, errors);
        } else if (!rules.equals(CelValidationRules.NONE)) {
            errors.invalid(
                    "<nil>",
                    NullNode.getInstance(),
                    "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation");
        }
    }

    @Override
    public void validateCreate(ObjectNode object, FieldErrors errors) {
        super.validateCreate(object, errors);
        CustomResourceValidation.judge(schema, object, errors);
        validateRules(object, null, errors);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(object, old, errors);
        CustomResourceValidation.judge(schema, object, old, errors);
        validateRules(object, old, errors);
    }

    @Override
    public void validateStatusUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(object, old, errors);
        CustomResourceValidation.judge(schema, object, old, errors);
        validateRules(object, old, errors);
    }

    /** There is no telling what a custom resource's status is made of. */
    @Override
    protected ObjectNode firstStatus() {
        return null;
    }

    @Override
    public List<String> warnings(ObjectNode object) {
        return finalizers(object, MissingNode.getInstance());
    }

    @Override
    public List<String> updateWarnings(ObjectNode object, ObjectNode old) {
        return finalizers(object, old);
    }

    /** New finalizers whose names somebody else might choose as well. */
    private static List<String> finalizers(JsonNode object, JsonNode old) {
        JsonNode finalizers = object.path("metadata").path("finalizers");
        if (finalizers.isEmpty()) {
            return List.of();
        }
        Set<String> known = new HashSet<>(STANDARD_FINALIZERS);
        old.path("metadata").path("finalizers").forEach(finalizer -> known.add(finalizer.asString("")));
        List<String> warnings = new ArrayList<>(0);
        for (JsonNode finalizer : finalizers) {
            String name = finalizer.asString("");
            if (name.indexOf('/') < 0 && known.add(name)) {
                warnings.add(
                        "metadata.finalizers: \"" + name + "\": prefer a domain-qualified finalizer name including "
                                + "a path (/) to avoid accidental conflicts with other finalizer writers");
            }
        }
        return warnings;
    }
}
