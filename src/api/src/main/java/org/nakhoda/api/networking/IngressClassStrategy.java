package org.nakhoda.api.networking;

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

/** What is special about classes of ingresses. */
final class IngressClassStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final int MOST_CHARACTERS = 250;

    IngressClassStrategy() {
        super(Scope.CLUSTER, Shape.SPEC, NameValidation::subdomain);
    }

    @Override
    public void setDefaults(ObjectNode ingressClass) {
        if (ingressClass.path("spec").get("parameters") instanceof ObjectNode parameters) {
            JsonTreeAccessors.defaultChoice(parameters, "scope", "Cluster");
        }
    }

    @Override
    public void validate(ObjectNode ingressClass, FieldErrors errors) {
        super.validate(ingressClass, errors);
        JsonNode spec = ingressClass.path("spec");
        String controller = JsonTreeAccessors.text(spec, "controller");
        FieldPath path = SPEC.child("controller");
        if (controller.isEmpty()) {
            errors.required(path, "");
        } else if (controller.length() > MOST_CHARACTERS) {
            errors.tooLong(path, MOST_CHARACTERS);
        } else if (controller.indexOf('/') < 0) {
            errors.invalid(path, controller, "must be a domain-prefixed path (such as \"acme.io/foo\")");
        } else if (NameValidation.subdomain(controller.substring(0, controller.indexOf('/'))) != null) {
            errors.invalid(
                    path, controller, NameValidation.subdomain(controller.substring(0, controller.indexOf('/'))));
        }
        if (spec.path("parameters").isObject()) {
            parameters(spec.path("parameters"), SPEC.child("parameters"), errors);
        }
    }

    private static void parameters(JsonNode parameters, FieldPath path, FieldErrors errors) {
        for (String field : List.of("kind", "name")) {
            if (ValueValidation.required(parameters, field, path, errors)) {
                String fault = NameValidation.pathSegment(JsonTreeAccessors.text(parameters, field));
                if (fault != null) {
                    errors.invalid(path.child(field), parameters.path(field), fault);
                }
            }
        }
        String group = JsonTreeAccessors.text(parameters, "apiGroup");
        if (parameters.has("apiGroup") && NameValidation.subdomain(group) != null) {
            errors.invalid(path.child("apiGroup"), group, NameValidation.subdomain(group));
        }
        ValueValidation.oneOf(parameters, "scope", List.of("Cluster", "Namespace"), path, errors);
        String namespace = JsonTreeAccessors.text(parameters, "namespace");
        if (JsonTreeAccessors.text(parameters, "scope").equals("Namespace")) {
            if (!parameters.has("namespace")) {
                errors.required(path.child("namespace"), "`parameters.scope` is set to 'Namespace'");
            } else if (NameValidation.label(namespace) != null) {
                errors.invalid(path.child("namespace"), namespace, NameValidation.label(namespace));
            }
        } else if (parameters.has("namespace")
                && JsonTreeAccessors.text(parameters, "scope").equals("Cluster")) {
            errors.forbidden(path.child("namespace"), "`parameters.scope` is set to 'Cluster'");
        }
    }

    @Override
    public void validateUpdate(ObjectNode ingressClass, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(ingressClass, old, errors);
        ValueValidation.immutable(ingressClass.path("spec"), old.path("spec"), "controller", SPEC, errors);
    }
}
