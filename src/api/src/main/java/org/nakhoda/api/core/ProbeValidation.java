package org.nakhoda.api.core;

import java.util.List;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;

/** Probes and lifecycle hooks: exactly one handler each. */
final class ProbeValidation {
    private static final List<String> PROBE_HANDLERS = List.of("exec", "httpGet", "tcpSocket", "grpc");
    private static final List<String> HOOK_HANDLERS = List.of("exec", "httpGet", "tcpSocket", "sleep");

    private static final Pattern HEADER = Pattern.compile("[-A-Za-z0-9]+");

    private ProbeValidation() {}

    static void probe(JsonNode container, String field, FieldPath at, FieldErrors errors) {
        JsonNode probe = container.path(field);
        if (!probe.isObject()) {
            return;
        }
        FieldPath path = at.child(field);
        handler(probe, PROBE_HANDLERS, path, errors);
        for (String number : List.of(
                "initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold")) {
            ValueValidation.notNegative(probe, number, path, errors);
        }
        ValueValidation.positive(probe, "terminationGracePeriodSeconds", path, errors);
        boolean onceIsEnough = !field.equals("readinessProbe");
        if (onceIsEnough && JsonTreeAccessors.number(probe, "successThreshold", 1) != 1) {
            errors.invalid(path.child("successThreshold"), probe.path("successThreshold"), "must be 1");
        }
        if (field.equals("readinessProbe") && probe.has("terminationGracePeriodSeconds")) {
            errors.invalid(
                    path.child("terminationGracePeriodSeconds"),
                    probe.path("terminationGracePeriodSeconds"),
                    "must not be set for readinessProbes");
        }
    }

    static void lifecycle(JsonNode lifecycle, long gracePeriod, FieldPath path, FieldErrors errors) {
        for (String hook : List.of("postStart", "preStop")) {
            if (lifecycle.path(hook).isObject()) {
                handler(lifecycle.path(hook), HOOK_HANDLERS, path.child(hook), errors);
            }
            JsonNode sleep = lifecycle.path(hook).path("sleep");
            long seconds = JsonTreeAccessors.number(sleep, "seconds", 0);
            if (seconds < 0 || seconds > gracePeriod) {
                errors.invalid(
                        path.child(hook, "sleep"),
                        sleep.path("seconds"),
                        "must be between 0 and terminationGracePeriodSeconds (" + gracePeriod + ")");
            }
        }
    }

    private static void handler(JsonNode handler, List<String> kinds, FieldPath path, FieldErrors errors) {
        int found = 0;
        for (String kind : kinds) {
            if (!handler.path(kind).isObject()) {
                continue;
            }
            if (found++ > 0) {
                errors.forbidden(path.child(kind), "may not specify more than 1 handler type");
            } else {
                one(handler.path(kind), kind, path.child(kind), errors);
            }
        }
        if (found == 0) {
            errors.required(path, "must specify a handler type");
        }
    }

    private static void one(JsonNode handler, String kind, FieldPath path, FieldErrors errors) {
        switch (kind) {
            case "exec" -> ValueValidation.required(handler, "command", path, errors);
            case "httpGet" -> {
                ValueValidation.required(handler, "path", path, errors);
                ValueValidation.portOrName(handler.path("port"), path.child("port"), errors);
                ValueValidation.oneOf(handler, "scheme", List.of("HTTP", "HTTPS"), path, errors);
                for (JsonNode header : handler.path("httpHeaders")) {
                    String name = JsonTreeAccessors.text(header, "name");
                    if (!HEADER.matcher(name).matches()) {
                        errors.invalid(
                                path.child("httpHeaders"), name, "a header's name is made of letters, digits and '-'");
                    }
                }
            }
            case "tcpSocket" -> ValueValidation.portOrName(handler.path("port"), path.child("port"), errors);
            case "grpc" -> ValueValidation.port(handler.path("port"), path.child("port"), errors);
            default -> {} // a sleep is checked against the grace period
        }
    }
}
