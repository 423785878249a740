package org.nakhoda.api.apps;

import java.time.Instant;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.ReplicaStatusValidation;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about daemon sets. */
final class DaemonSetStrategy extends WorkloadStrategy {
    /** The number of the template, by which older controllers told pods apart. Clients still read it. */
    private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";

    /** Whoever makes the set has made the annotation, too. */
    @Override
    public void setDefaults(ObjectNode set) {
        super.setDefaults(set);
        ObjectNode annotations = JsonTreeAccessors.child(JsonTreeAccessors.child(set, "metadata"), "annotations");
        if (!annotations.has(TEMPLATE_GENERATION)) {
            annotations.put(TEMPLATE_GENERATION, "0");
        }
    }

    @Override
    public void prepareForCreate(ObjectNode set, Instant now) {
        super.prepareForCreate(set, now);
        JsonTreeAccessors.child(JsonTreeAccessors.child(set, "metadata"), "annotations")
                .put(TEMPLATE_GENERATION, "1");
    }

    @Override
    public void prepareForUpdate(ObjectNode set, ObjectNode old) {
        super.prepareForUpdate(set, old);
        String before = old.path("metadata")
                .path("annotations")
                .path(TEMPLATE_GENERATION)
                .asString("");
        if (before.matches("[0-9]{1,18}")) {
            boolean changed = !template(set).equals(template(old));
            JsonTreeAccessors.child(JsonTreeAccessors.child(set, "metadata"), "annotations")
                    .put(TEMPLATE_GENERATION, Long.toString(Long.parseLong(before) + (changed ? 1 : 0)));
        }
    }

    /** The number goes with the specification, which stays. */
    @Override
    public void prepareForStatusUpdate(ObjectNode set, ObjectNode old, Instant now) {
        super.prepareForStatusUpdate(set, old, now);
        JsonTreeAccessors.carry(
                JsonTreeAccessors.child(JsonTreeAccessors.child(old, "metadata"), "annotations"),
                JsonTreeAccessors.child(JsonTreeAccessors.child(set, "metadata"), "annotations"),
                TEMPLATE_GENERATION);
    }

    @Override
    void specDefaults(ObjectNode spec) {
        JsonTreeAccessors.defaultNumber(spec, "revisionHistoryLimit", 10);
        ObjectNode strategy = JsonTreeAccessors.child(spec, "updateStrategy");
        JsonTreeAccessors.defaultText(strategy, "type", "RollingUpdate");
        if (JsonTreeAccessors.text(strategy, "type").equals("RollingUpdate")) {
            ObjectNode rolling = JsonTreeAccessors.child(strategy, "rollingUpdate");
            JsonTreeAccessors.defaultNumber(rolling, "maxUnavailable", 1);
            JsonTreeAccessors.defaultNumber(rolling, "maxSurge", 0);
        }
    }

    @Override
    void specRules(JsonNode spec, FieldErrors errors) {
        ValueValidation.notNegative(spec, "revisionHistoryLimit", SPEC, errors);
        FieldPath path = SPEC.child("updateStrategy");
        JsonNode strategy = spec.path("updateStrategy");
        type(strategy, List.of("OnDelete", "RollingUpdate"), path, errors);
        JsonNode rolling = strategy.path("rollingUpdate");
        if (!rolling.isObject()) {
            return;
        }
        FieldPath at = path.child("rollingUpdate");
        JsonNode unavailable = rolling.path("maxUnavailable");
        JsonNode surge = rolling.path("maxSurge");
        ValueValidation.countOrPercent(unavailable, at.child("maxUnavailable"), errors);
        ValueValidation.countOrPercent(surge, at.child("maxSurge"), errors);
        for (String bound : List.of("maxUnavailable", "maxSurge")) {
            if (ValueValidation.percent(rolling.path(bound)) > 100) {
                errors.invalid(at.child(bound), rolling.path(bound), "must not be greater than 100%");
            }
        }
        boolean unreadable = unavailable.isString() && !unavailable.asString().matches("[0-9]+%?");
        if ((unreadable || ValueValidation.isZero(unavailable)) && ValueValidation.isZero(surge)) {
            errors.required(at.child("maxUnavailable"), "cannot be 0 when maxSurge is 0");
        } else if (!ValueValidation.isZero(unavailable) && !surge.isMissingNode() && !ValueValidation.isZero(surge)) {
            errors.invalid(at.child("maxSurge"), surge, "may not be set when maxUnavailable is non-zero");
        }
    }

    @Override
    protected ObjectNode firstStatus() {
        return Json.object()
                .put("currentNumberScheduled", 0)
                .put("desiredNumberScheduled", 0)
                .put("numberMisscheduled", 0)
                .put("numberReady", 0);
    }

    @Override
    String holder() {
        return "DaemonSet";
    }

    @Override
    public void validateStatusUpdate(ObjectNode set, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(set, old, errors);
        for (String count : List.of(
                "currentNumberScheduled",
                "numberMisscheduled",
                "desiredNumberScheduled",
                "numberReady",
                "observedGeneration",
                "updatedNumberScheduled",
                "numberAvailable",
                "numberUnavailable")) {
            ValueValidation.notNegative(set.path("status"), count, FieldPath.of("status"), errors);
        }
        ReplicaStatusValidation.collisions(set, old, errors);
    }

    @Override
    String kind() {
        return "daemonset";
    }

    @Override
    boolean judgesSelector() {
        return false;
    }
}
