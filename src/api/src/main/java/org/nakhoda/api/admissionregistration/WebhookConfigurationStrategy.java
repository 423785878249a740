package org.nakhoda.api.admissionregistration;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.core.SelectorValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about configurations of webhooks. */
final class WebhookConfigurationStrategy extends ObjectStrategy {
    private static final int MOST_MATCH_CONDITIONS = 64;
    private final boolean mutating;

    WebhookConfigurationStrategy(boolean mutating) {
        super(Scope.CLUSTER, Shape.SPEC, NameValidation::subdomain);
        this.mutating = mutating;
    }

    @Override
    public void setDefaults(ObjectNode configuration) {
        for (ObjectNode webhook : JsonTreeAccessors.objects(configuration, "webhooks")) {
            JsonTreeAccessors.defaultChoice(webhook, "failurePolicy", "Fail");
            JsonTreeAccessors.defaultChoice(webhook, "matchPolicy", "Equivalent");
            JsonTreeAccessors.child(webhook, "namespaceSelector");
            JsonTreeAccessors.child(webhook, "objectSelector");
            JsonTreeAccessors.defaultNumber(webhook, "timeoutSeconds", 10);
            if (mutating) {
                JsonTreeAccessors.defaultChoice(webhook, "reinvocationPolicy", "Never");
            }
            if (webhook.path("clientConfig").get("service") instanceof ObjectNode service) {
                JsonTreeAccessors.defaultNumber(service, "port", 443);
            }
            MatchRulesValidation.setDefaults(webhook.path("rules"));
        }
    }

    @Override
    public void validate(ObjectNode configuration, FieldErrors errors) {
        super.validate(configuration, errors);
        Set<String> names = new HashSet<>();
        int index = 0;
        for (ObjectNode webhook : JsonTreeAccessors.objects(configuration, "webhooks")) {
            FieldPath path = FieldPath.of("webhooks").index(index++);
            String name = JsonTreeAccessors.text(webhook, "name");
            name(name, path.child("name"), errors);
            if (!name.isEmpty() && !names.add(name)) {
                errors.duplicate(path.child("name"), webhook.path("name"));
            }
            webhook(webhook, path, errors);
        }
    }

    private static void name(String name, FieldPath path, FieldErrors errors) {
        if (name.isEmpty()) {
            errors.required(path, "");
            return;
        }
        String fault = NameValidation.subdomain(name);
        if (fault == null && name.split("\\.", -1).length < 3) {
            fault = "should be a domain with at least three segments separated by dots";
        }
        if (fault != null) {
            errors.invalid(path, name, fault);
        }
    }

    private void webhook(ObjectNode webhook, FieldPath path, FieldErrors errors) {
        ValueValidation.oneOf(webhook, "failurePolicy", List.of("Fail", "Ignore"), path, errors);
        ValueValidation.oneOf(webhook, "matchPolicy", List.of("Equivalent", "Exact"), path, errors);
        List<String> harmless = List.of("None", "NoneOnDryRun");
        if (!webhook.has("sideEffects")) {
            errors.required(path.child("sideEffects"), "must specify one of None, NoneOnDryRun");
        } else {
            ValueValidation.oneOf(webhook, "sideEffects", harmless, path, errors);
        }
        if (mutating) {
            ValueValidation.oneOf(webhook, "reinvocationPolicy", List.of("IfNeeded", "Never"), path, errors);
        }
        long seconds = JsonTreeAccessors.number(webhook, "timeoutSeconds", 10);
        if (seconds < 1 || seconds > 30) {
            errors.invalid(
                    path.child("timeoutSeconds"),
                    webhook.path("timeoutSeconds"),
                    "the timeout value must be between 1 and 30 seconds");
        }
        reviewVersions(webhook, path.child("admissionReviewVersions"), errors);
        MatchRulesValidation.validate(webhook.path("rules"), path.child("rules"), errors);
        SelectorValidation.selector(webhook.path("namespaceSelector"), path.child("namespaceSelector"), errors);
        SelectorValidation.selector(webhook.path("objectSelector"), path.child("objectSelector"), errors);
        clientConfig(webhook.path("clientConfig"), path.child("clientConfig"), errors);
        JsonNode conditions = webhook.path("matchConditions");
        if (conditions.size() > MOST_MATCH_CONDITIONS) {
            errors.invalid(
                    path.child("matchConditions"),
                    conditions.size() + " items",
                    "must have at most " + MOST_MATCH_CONDITIONS + " items");
        }
        NamedExpressionValidation.named(conditions, path.child("matchConditions"), errors);
    }

    private static void reviewVersions(JsonNode webhook, FieldPath path, FieldErrors errors) {
        JsonNode versions = webhook.path("admissionReviewVersions");
        if (JsonTreeAccessors.isEmpty(versions)) {
            errors.required(path, "must specify one of v1, v1beta1");
            return;
        }
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (JsonNode version : versions) {
            String text = version.asString("");
            String fault = text.isEmpty() ? "must not be empty" : NameValidation.dns1035Label(text);
            if (fault != null) {
                errors.invalid(path.index(index), text, fault);
            } else if (!seen.add(text)) {
                errors.invalid(path.index(index), text, "duplicate version");
            }
            index++;
        }
        if (!seen.contains("v1") && !seen.contains("v1beta1")) {
            errors.invalid(path, versions, "must include at least one of v1, v1beta1");
        }
    }

    private static void clientConfig(JsonNode config, FieldPath path, FieldErrors errors) {
        JsonNode url = config.path("url");
        JsonNode service = config.path("service");
        if (url.isString() == service.isObject()) {
            errors.required(path, "exactly one of url or service is required");
        } else if (url.isString()) {
            WebhookClientConfigValidation.url(url.asString(), path.child("url"), errors);
        } else {
            WebhookClientConfigValidation.service(service, path.child("service"), errors);
        }
    }
}
