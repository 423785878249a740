package org.nakhoda.api.storage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.core.DeprecatedNodeLabels;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about storage classes. */
final class StorageClassStrategy extends ObjectStrategy {
    private static final String DEFAULT = "storageclass.kubernetes.io/is-default-class";
    private static final String OLD_DEFAULT = "storageclass.beta.kubernetes.io/is-default-class";

    StorageClassStrategy() {
        super(Scope.CLUSTER, Shape.PLAIN, NameValidation::subdomain);
    }

    /** The name, marked if claims without a class get this one. */
    static String shownName(ObjectNode storageClass) {
        String name = JsonTreeAccessors.text(storageClass, "metadata", "name");
        JsonNode annotations = storageClass.path("metadata").path("annotations");
        boolean marked = JsonTreeAccessors.text(annotations, DEFAULT).equals("true")
                || JsonTreeAccessors.text(annotations, OLD_DEFAULT).equals("true");
        return marked ? name + " (default)" : name;
    }

    @Override
    public void setDefaults(ObjectNode storageClass) {
        JsonTreeAccessors.defaultChoice(storageClass, "reclaimPolicy", "Delete");
        JsonTreeAccessors.defaultChoice(storageClass, "volumeBindingMode", "Immediate");
    }

    @Override
    public void validate(ObjectNode storageClass, FieldErrors errors) {
        super.validate(storageClass, errors);
        if (ValueValidation.required(storageClass, "provisioner", FieldPath.ROOT, errors)) {
            String provisioner =
                    JsonTreeAccessors.text(storageClass, "provisioner").toLowerCase(Locale.ROOT);
            if (NameValidation.qualified(provisioner) != null) {
                errors.invalid("provisioner", provisioner, NameValidation.qualified(provisioner));
            }
        }
        ValueValidation.oneOf(storageClass, "reclaimPolicy", List.of("", "Delete", "Retain"), FieldPath.ROOT, errors);
        ValueValidation.oneOf(
                storageClass,
                "volumeBindingMode",
                List.of("Immediate", "WaitForFirstConsumer"),
                FieldPath.ROOT,
                errors);
        if (storageClass.path("parameters").has("")) {
            errors.invalid("parameters", "", "field can not be empty.");
        }
        topologies(storageClass, errors);
    }

    private static void topologies(ObjectNode storageClass, FieldErrors errors) {
        Set<JsonNode> terms = new HashSet<>();
        int index = 0;
        for (ObjectNode term : JsonTreeAccessors.objects(storageClass, "allowedTopologies")) {
            FieldPath path = FieldPath.of("allowedTopologies").index(index++).child("matchLabelExpressions");
            if (!terms.add(term.path("matchLabelExpressions"))
                    || JsonTreeAccessors.isEmpty(term.path("matchLabelExpressions"))) {
                errors.duplicate(path, term.stringNode(""));
            }
            Set<String> keys = new HashSet<>();
            int position = 0;
            for (ObjectNode expression : JsonTreeAccessors.objects(term, "matchLabelExpressions")) {
                FieldPath at = path.index(position++);
                String fault = NameValidation.qualified(JsonTreeAccessors.text(expression, "key"));
                if (fault != null) {
                    errors.invalid(at.child("key"), expression.path("key"), fault);
                } else if (!keys.add(JsonTreeAccessors.text(expression, "key"))) {
                    errors.duplicate(at.child("key"), expression.path("key"));
                }
                ValueValidation.required(expression, "values", at, errors);
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode storageClass, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(storageClass, old, errors);
        for (String field : List.of("parameters", "provisioner", "reclaimPolicy", "volumeBindingMode")) {
            ValueValidation.immutable(storageClass, old, field, FieldPath.ROOT, errors);
        }
    }

    @Override
    public List<String> warnings(ObjectNode storageClass) {
        List<String> warnings = new ArrayList<>(0);
        int index = 0;
        for (ObjectNode term : JsonTreeAccessors.objects(storageClass, "allowedTopologies")) {
            FieldPath at = FieldPath.of("allowedTopologies").index(index++).child("matchLabelExpressions");
            warnings.addAll(DeprecatedNodeLabels.ofExpressions(term.path("matchLabelExpressions"), at));
        }
        return warnings;
    }
}
