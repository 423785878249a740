package org.nakhoda.api.apps;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.ReplicaStatusValidation;
import org.nakhoda.api.core.VolumeClaimSpecValidation;
import org.nakhoda.api.core.VolumeWarnings;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about stateful sets. */
final class StatefulSetStrategy extends WorkloadStrategy {
    private static final List<String> IMMUTABLE = List.of("volumeClaimTemplates", "serviceName", "podManagementPolicy");

    /** The set's name is part of its pods' host names. */
    StatefulSetStrategy() {
        super(NameValidation::label);
    }

    @Override
    void specDefaults(ObjectNode spec) {
        JsonTreeAccessors.defaultNumber(spec, "replicas", 1);
        JsonTreeAccessors.defaultNumber(spec, "revisionHistoryLimit", 10);
        JsonTreeAccessors.defaultText(spec, "podManagementPolicy", "OrderedReady");
        ObjectNode strategy = JsonTreeAccessors.child(spec, "updateStrategy");
        if (JsonTreeAccessors.text(strategy, "type").isEmpty()) {
            JsonTreeAccessors.child(strategy.put("type", "RollingUpdate"), "rollingUpdate");
        }
        if (strategy.path("rollingUpdate") instanceof ObjectNode rolling) {
            JsonTreeAccessors.defaultNumber(rolling, "partition", 0);
            JsonTreeAccessors.defaultNumber(rolling, "maxUnavailable", 1);
        }
        ObjectNode retention = JsonTreeAccessors.child(spec, "persistentVolumeClaimRetentionPolicy");
        JsonTreeAccessors.defaultText(retention, "whenDeleted", "Retain");
        JsonTreeAccessors.defaultText(retention, "whenScaled", "Retain");
        for (ObjectNode claim : JsonTreeAccessors.objects(spec, "volumeClaimTemplates")) {
            claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
            VolumeClaimSpecValidation.setDefaults(claim);
        }
    }

    @Override
    void specRules(JsonNode spec, FieldErrors errors) {
        if (!List.of("OrderedReady", "Parallel").contains(JsonTreeAccessors.text(spec, "podManagementPolicy"))) {
            errors.invalid(
                    SPEC.child("podManagementPolicy"),
                    spec.path("podManagementPolicy"),
                    "must be 'OrderedReady' or 'Parallel'");
        }
        FieldPath path = SPEC.child("updateStrategy");
        JsonNode strategy = spec.path("updateStrategy");
        if (!List.of("OnDelete", "RollingUpdate").contains(JsonTreeAccessors.text(strategy, "type"))) {
            errors.invalid(path, strategy, "must be 'RollingUpdate' or 'OnDelete'");
        }
        ValueValidation.notNegative(strategy.path("rollingUpdate"), "partition", path.child("rollingUpdate"), errors);
        ValueValidation.countOrPercent(
                strategy.path("rollingUpdate").path("maxUnavailable"),
                path.child("rollingUpdate", "maxUnavailable"),
                errors);
        JsonNode unavailable = strategy.path("rollingUpdate").path("maxUnavailable");
        if (ValueValidation.isZero(unavailable)) {
            errors.invalid(path.child("rollingUpdate", "maxUnavailable"), unavailable, "cannot be 0");
        } else if (ValueValidation.percent(unavailable) > 100) {
            errors.invalid(path.child("rollingUpdate", "maxUnavailable"), unavailable, "must not be greater than 100%");
        }
        if (JsonTreeAccessors.text(strategy, "type").equals("OnDelete") && strategy.has("rollingUpdate")) {
            errors.invalid(
                    path.child("rollingUpdate"),
                    strategy.path("rollingUpdate"),
                    "only allowed for updateStrategy 'RollingUpdate'");
        }
        String service = JsonTreeAccessors.text(spec, "serviceName");
        String fault = service.isEmpty() ? null : NameValidation.label(service);
        if (fault != null) {
            errors.invalid(SPEC.child("serviceName"), service, fault);
        }
        FieldPath retentionPath = SPEC.child("persistentVolumeClaimRetentionPolicy");
        for (String when : List.of("whenDeleted", "whenScaled")) {
            ValueValidation.oneOf(
                    spec.path("persistentVolumeClaimRetentionPolicy"),
                    when,
                    List.of("Delete", "Retain"),
                    retentionPath,
                    errors);
        }
        ValueValidation.notNegative(spec.path("ordinals"), "start", SPEC.child("ordinals"), errors);
    }

    /** Each pod has a volume of each claim, before one of the same name in the template, and a host name of its own. */
    @Override
    JsonNode completed(JsonNode spec) {
        JsonNode template = spec.path("template");
        JsonNode pod = template.path("spec");
        if (JsonTreeAccessors.isEmpty(spec.path("volumeClaimTemplates"))
                && !pod.has("hostname")
                && !pod.has("subdomain")) {
            return template;
        }
        ObjectNode completed = template.deepCopy().asObject();
        ObjectNode own = JsonTreeAccessors.child(completed, "spec");
        own.remove(List.of("hostname", "subdomain"));
        for (ObjectNode claim : JsonTreeAccessors.objects(spec, "volumeClaimTemplates")) {
            String name = JsonTreeAccessors.text(claim, "metadata", "name");
            ObjectNode volume = Json.object().put("name", name);
            volume.putObject("persistentVolumeClaim").put("claimName", name);
            replace(JsonTreeAccessors.list(own, "volumes"), volume);
        }
        return completed;
    }

    private static void replace(ArrayNode volumes, ObjectNode volume) {
        for (int i = 0; i < volumes.size(); i++) {
            if (volumes.get(i).path("name").equals(volume.path("name"))) {
                volumes.set(i, volume);
                return;
            }
        }
        volumes.add(volume);
    }

    /** What is in the claims stays with the set, so that only a new one is judged by it. */
    @Override
    public void validateCreate(ObjectNode set, FieldErrors errors) {
        super.validateCreate(set, errors);
        int index = 0;
        for (ObjectNode claim : JsonTreeAccessors.objects(set.path("spec"), "volumeClaimTemplates")) {
            VolumeClaimSpecValidation.validate(
                    claim, SPEC.child("volumeClaimTemplates").index(index++), errors);
        }
    }

    @Override
    public void validateUpdate(ObjectNode set, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(set, old, errors);
        if (old.path("spec") instanceof ObjectNode before) {
            ObjectNode defaulted = before.deepCopy();
            specDefaults(defaulted);
            IMMUTABLE.forEach(field -> ValueValidation.immutable(set.path("spec"), defaulted, field, SPEC, errors));
        }
    }

    @Override
    List<String> specWarnings(ObjectNode set) {
        List<String> warnings = new ArrayList<>(0);
        int index = 0;
        for (ObjectNode claim : JsonTreeAccessors.objects(set.path("spec"), "volumeClaimTemplates")) {
            FieldPath at = SPEC.child("volumeClaimTemplates").index(index++).child("spec");
            warnings.addAll(VolumeWarnings.ofClaimSpec(claim.path("spec"), at));
        }
        if (JsonTreeAccessors.number(set.path("spec"), "revisionHistoryLimit", 0) < 0) {
            warnings.add(
                    "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is "
                            + "recommended");
        }
        return warnings;
    }

    @Override
    String holder() {
        return "StatefulSet";
    }

    @Override
    public void validateStatusUpdate(ObjectNode workload, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(workload, old, errors);
        ReplicaStatusValidation.validate(
                workload, List.of("readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas"), errors);
    }

    @Override
    String kind() {
        return "statefulset";
    }

    @Override
    protected ObjectNode firstStatus() {
        return Json.object().put("replicas", 0).put("availableReplicas", 0);
    }
}
