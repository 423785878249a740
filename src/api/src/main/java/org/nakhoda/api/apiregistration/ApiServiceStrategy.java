package org.nakhoda.api.apiregistration;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.ConditionValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about API services: the name is the version and the group; what is served here is available at once. */
final class ApiServiceStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");

    ApiServiceStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::pathSegment);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void setDefaults(ObjectNode apiService) {
        if (apiService.path("spec").get("service") instanceof ObjectNode service) {
            JsonTreeAccessors.defaultNumber(service, "port", 443);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode apiService, Instant now) {
        super.prepareForCreate(apiService, now);
        if (!apiService.path("spec").path("service").isObject()) {
            apiService
                    .putObject("status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Available")
                    .put("status", "True")
                    .put(
                            "lastTransitionTime",
                            now.truncatedTo(ChronoUnit.SECONDS).toString())
                    .put("reason", "Local")
                    .put("message", "Local APIServices are always available");
        }
    }

    @Override
    public void validate(ObjectNode apiService, FieldErrors errors) {
        super.validate(apiService, errors);
        JsonNode spec = apiService.path("spec");
        String group = JsonTreeAccessors.text(spec, "group");
        String version = JsonTreeAccessors.text(spec, "version");
        MetadataValidation.nameIs(apiService, version + "." + group, "must be `spec.version+\".\"+spec.group`", errors);
        if (group.isEmpty() && !version.equals("v1")) {
            errors.required(SPEC.child("group"), "only v1 has no group");
        }
        String fault = group.isEmpty() ? null : NameValidation.subdomain(group);
        if (fault != null) {
            errors.invalid(SPEC.child("group"), group, fault);
        }
        fault = NameValidation.dns1035Label(version.isEmpty() ? "-" : version);
        if (fault != null) {
            errors.invalid(SPEC.child("version"), version, fault);
        }
        between(spec, "groupPriorityMinimum", 20000, errors);
        between(spec, "versionPriority", 1000, errors);
        JsonNode service = spec.path("service");
        boolean bundled = !JsonTreeAccessors.text(spec, "caBundle").isEmpty();
        boolean unverified = JsonTreeAccessors.flag(spec, "insecureSkipTLSVerify");
        if (!service.isObject()) {
            if (bundled) {
                errors.invalid(
                        SPEC.child("caBundle"), spec.path("caBundle"), "local APIServices may not have a caBundle");
            }
            if (unverified) {
                errors.invalid(
                        SPEC.child("insecureSkipTLSVerify"),
                        spec.path("insecureSkipTLSVerify"),
                        "local APIServices may not have insecureSkipTLSVerify");
            }
            return;
        }
        ValueValidation.required(service, "namespace", SPEC.child("service"), errors);
        ValueValidation.required(service, "name", SPEC.child("service"), errors);
        ValueValidation.port(service.path("port"), SPEC.child("service", "port"), errors);
        if (unverified && bundled) {
            errors.invalid(
                    SPEC.child("insecureSkipTLSVerify"),
                    spec.path("insecureSkipTLSVerify"),
                    "may not be true if caBundle is present");
        }
    }

    @Override
    public void validateStatusUpdate(ObjectNode apiService, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(apiService, old, errors);
        FieldPath path = FieldPath.of("status").child("conditions");
        int index = 0;
        for (ObjectNode condition : JsonTreeAccessors.objects(apiService.path("status"), "conditions")) {
            if (!ConditionValidation.STATUSES.contains(JsonTreeAccessors.text(condition, "status"))) {
                errors.notSupported(
                        path.index(index).child("status"), condition.path("status"), ConditionValidation.STATUSES);
            }
            index++;
        }
    }

    private static void between(JsonNode spec, String field, int most, FieldErrors errors) {
        long value = JsonTreeAccessors.number(spec, field, 0);
        if (value < 1 || value > most) {
            errors.invalid(SPEC.child(field), Long.toString(value), "must be positive and less than " + (most + 1));
        }
    }
}
