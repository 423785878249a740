package org.nakhoda.api.core;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Node affinity, pod affinity and pod anti-affinity. */
public final class AffinityValidation {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
    private static final List<String> NODE_OPERATORS = List.of("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt");

    private AffinityValidation() {}

    static void validate(JsonNode affinity, FieldPath path, FieldErrors errors) {
        ofNodes(affinity.path("nodeAffinity"), path.child("nodeAffinity"), errors);
        pods(affinity.path("podAffinity"), path.child("podAffinity"), errors);
        pods(affinity.path("podAntiAffinity"), path.child("podAntiAffinity"), errors);
    }

    /** A NodeAffinity, of a pod or of a scheduler's profile. */
    public static void ofNodes(JsonNode node, FieldPath at, FieldErrors errors) {
        if (node.path(REQUIRED).isObject()) {
            nodeSelector(node.path(REQUIRED), at.child(REQUIRED), errors);
        }
        int index = 0;
        for (ObjectNode preferred : JsonTreeAccessors.objects(node, PREFERRED)) {
            FieldPath one = at.child(PREFERRED).index(index++);
            weight(preferred, one, errors);
            nodeTerm(preferred.path("preference"), one.child("preference"), errors);
        }
    }

    /** A NodeSelector, of a pod or of a volume. */
    public static void nodeSelector(JsonNode selector, FieldPath path, FieldErrors errors) {
        if (JsonTreeAccessors.isEmpty(selector.path("nodeSelectorTerms"))) {
            errors.required(path.child("nodeSelectorTerms"), "must have at least one node selector term");
        }
        int index = 0;
        for (ObjectNode term : JsonTreeAccessors.objects(selector, "nodeSelectorTerms")) {
            nodeTerm(term, path.child("nodeSelectorTerms").index(index++), errors);
        }
    }

    private static void nodeTerm(JsonNode term, FieldPath path, FieldErrors errors) {
        int index = 0;
        for (ObjectNode expression : JsonTreeAccessors.objects(term, "matchExpressions")) {
            FieldPath at = path.child("matchExpressions").index(index++);
            String fault = NameValidation.qualified(JsonTreeAccessors.text(expression, "key"));
            if (fault != null) {
                errors.invalid(at.child("key"), expression.path("key"), fault);
            }
            SelectorValidation.operator(expression, NODE_OPERATORS, at, errors);
            SelectorValidation.values(expression, at, errors);
        }
        index = 0;
        for (ObjectNode field : JsonTreeAccessors.objects(term, "matchFields")) {
            nodeField(field, path.child("matchFields").index(index++), errors);
        }
    }

    /** Of a node's fields only its name can be asked for, and only whether it is a certain one. */
    private static void nodeField(ObjectNode field, FieldPath path, FieldErrors errors) {
        String operator = JsonTreeAccessors.text(field, "operator");
        if (!operator.equals("In") && !operator.equals("NotIn")) {
            errors.invalid(path.child("operator"), operator, "not a valid selector operator");
        } else if (field.path("values").size() != 1) {
            errors.required(
                    path.child("values"),
                    "must be only one value when `operator` is 'In' or 'NotIn' for node field selector");
        }
        if (!JsonTreeAccessors.text(field, "key").equals("metadata.name")) {
            errors.invalid(path.child("key"), JsonTreeAccessors.text(field, "key"), "not a valid field selector key");
        }
    }

    private static void pods(JsonNode affinity, FieldPath path, FieldErrors errors) {
        int index = 0;
        for (ObjectNode term : JsonTreeAccessors.objects(affinity, REQUIRED)) {
            podTerm(term, path.child(REQUIRED).index(index++), errors);
        }
        index = 0;
        for (ObjectNode preferred : JsonTreeAccessors.objects(affinity, PREFERRED)) {
            FieldPath at = path.child(PREFERRED).index(index++);
            weight(preferred, at, errors);
            podTerm(preferred.path("podAffinityTerm"), at.child("podAffinityTerm"), errors);
        }
    }

    private static void podTerm(JsonNode term, FieldPath path, FieldErrors errors) {
        SelectorValidation.selector(term.path("labelSelector"), path.child("labelSelector"), errors);
        SelectorValidation.selector(term.path("namespaceSelector"), path.child("namespaceSelector"), errors);
        ValueValidation.required(term, "topologyKey", path, errors);
        String fault = NameValidation.qualified(JsonTreeAccessors.text(term, "topologyKey"));
        if (fault != null) {
            errors.invalid(path.child("topologyKey"), term.path("topologyKey"), fault);
        }
    }

    private static void weight(JsonNode preferred, FieldPath path, FieldErrors errors) {
        long weight = JsonTreeAccessors.number(preferred, "weight", 0);
        if (weight < 1 || weight > 100) {
            errors.invalid(path.child("weight"), preferred.path("weight"), "must be in the range 1-100");
        }
    }
}
