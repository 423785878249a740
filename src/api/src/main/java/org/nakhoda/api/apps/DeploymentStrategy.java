package org.nakhoda.api.apps;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.PodWarnings;
import org.nakhoda.api.core.ReplicaStatusValidation;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about deployments. */
final class DeploymentStrategy extends WorkloadStrategy {
    @Override
    public List<String> keptByStatusUpdates() {
        return List.of("labels");
    }

    /** Annotations count, for the controller copies them to the current ReplicaSet. */
    @Override
    protected boolean specChanged(ObjectNode deployment, ObjectNode old) {
        return super.specChanged(deployment, old) || !annotations(deployment).equals(annotations(old));
    }

    private static JsonNode annotations(JsonNode deployment) {
        JsonNode annotations = deployment.path("metadata").path("annotations");
        return annotations.isObject() ? annotations : Json.object();
    }

    @Override
    void specDefaults(ObjectNode spec) {
        JsonTreeAccessors.defaultNumber(spec, "replicas", 1);
        JsonTreeAccessors.defaultNumber(spec, "revisionHistoryLimit", 10);
        JsonTreeAccessors.defaultNumber(spec, "progressDeadlineSeconds", 600);
        ObjectNode strategy = JsonTreeAccessors.child(spec, "strategy");
        JsonTreeAccessors.defaultText(strategy, "type", "RollingUpdate");
        if (JsonTreeAccessors.text(strategy, "type").equals("RollingUpdate")) {
            ObjectNode rolling = JsonTreeAccessors.child(strategy, "rollingUpdate");
            if (JsonTreeAccessors.absent(rolling, "maxUnavailable")) {
                rolling.put("maxUnavailable", "25%");
            }
            if (JsonTreeAccessors.absent(rolling, "maxSurge")) {
                rolling.put("maxSurge", "25%");
            }
        }
    }

    @Override
    void specRules(JsonNode spec, FieldErrors errors) {
        ValueValidation.notNegative(spec, "revisionHistoryLimit", SPEC, errors);
        JsonNode strategy = spec.path("strategy");
        FieldPath path = SPEC.child("strategy");
        type(strategy, List.of("Recreate", "RollingUpdate"), path, errors);
        JsonNode rolling = strategy.path("rollingUpdate");
        if (JsonTreeAccessors.text(strategy, "type").equals("Recreate") && rolling.isObject()) {
            errors.forbidden(path.child("rollingUpdate"), "may not be specified when strategy `type` is 'Recreate'");
        } else if (rolling.isObject()) {
            rolling(rolling, path.child("rollingUpdate"), errors);
        }
        ValueValidation.notNegative(spec, "progressDeadlineSeconds", SPEC, errors);
        if (spec.has("progressDeadlineSeconds")
                && JsonTreeAccessors.number(spec, "progressDeadlineSeconds", 0)
                        <= JsonTreeAccessors.number(spec, "minReadySeconds", 0)) {
            errors.invalid(
                    SPEC.child("progressDeadlineSeconds"),
                    spec.path("progressDeadlineSeconds"),
                    "must be greater than minReadySeconds");
        }
    }

    private static void rolling(JsonNode rolling, FieldPath path, FieldErrors errors) {
        JsonNode unavailable = rolling.path("maxUnavailable");
        JsonNode surge = rolling.path("maxSurge");
        ValueValidation.countOrPercent(unavailable, path.child("maxUnavailable"), errors);
        ValueValidation.countOrPercent(surge, path.child("maxSurge"), errors);
        if (ValueValidation.isZero(unavailable) && ValueValidation.isZero(surge)) {
            errors.invalid(path.child("maxUnavailable"), unavailable, "may not be 0 when `maxSurge` is 0");
        }
        if (ValueValidation.percent(unavailable) > 100) {
            errors.invalid(path.child("maxUnavailable"), unavailable, "must not be greater than 100%");
        }
    }

    @Override
    public List<String> warnings(ObjectNode workload) {
        return PodWarnings.ofWorkload(workload, template(workload), TEMPLATE);
    }

    @Override
    public void validateStatusUpdate(ObjectNode workload, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(workload, old, errors);
        ReplicaStatusValidation.validate(
                workload, List.of("updatedReplicas", "readyReplicas", "availableReplicas"), errors);
        ReplicaStatusValidation.collisions(workload, old, errors);
    }
}
