package org.nakhoda.api.core;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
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

/** What is special about persistent volumes. */
final class PersistentVolumeStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final String SINCE = "lastPhaseTransitionTime";

    PersistentVolumeStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::subdomain);
    }

    @Override
    public void setDefaults(ObjectNode volume) {
        if (volume.get("spec") instanceof ObjectNode spec) {
            JsonTreeAccessors.defaultText(spec, "persistentVolumeReclaimPolicy", "Retain");
            JsonTreeAccessors.defaultChoice(spec, "volumeMode", "Filesystem");
            VolumeDefaults.sources(spec);
            ResourceRequirementsValidation.roundUp(spec.path("capacity"));
        }
        JsonTreeAccessors.defaultText(JsonTreeAccessors.child(volume, "status"), "phase", "Pending");
    }

    @Override
    public void prepareForCreate(ObjectNode volume, Instant now) {
        super.prepareForCreate(volume, now);
        volume.putObject("status")
                .put("phase", "Pending")
                .put(SINCE, now.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** The time of the last change of the phase is written by whoever changes it, or here. */
    @Override
    public void prepareForStatusUpdate(ObjectNode volume, ObjectNode old, Instant now) {
        super.prepareForStatusUpdate(volume, old, now);
        ObjectNode status = JsonTreeAccessors.child(volume, "status");
        ObjectNode before = JsonTreeAccessors.child(old, "status");
        boolean told = !JsonTreeAccessors.absent(status, SINCE);
        if (JsonTreeAccessors.text(status, "phase").equals(JsonTreeAccessors.text(before, "phase"))) {
            if (!told) {
                JsonTreeAccessors.carry(before, status, SINCE);
            }
        } else if (!told || status.path(SINCE).equals(before.path(SINCE))) {
            status.put(SINCE, now.truncatedTo(ChronoUnit.SECONDS).toString());
        }
    }

    @Override
    public void validate(ObjectNode volume, FieldErrors errors) {
        super.validate(volume, errors);
        JsonNode spec = volume.path("spec");
        PersistentVolumeClaimStrategy.accessModes(spec, SPEC, errors);
        if (JsonTreeAccessors.isEmpty(spec.path("accessModes"))) {
            errors.required(SPEC.child("accessModes"), "");
        }
        JsonNode capacity = spec.path("capacity");
        if (JsonTreeAccessors.isEmpty(capacity)) {
            errors.required(SPEC.child("capacity"), "");
        }
        if (!capacity.has("storage") || capacity.size() > 1) {
            errors.notSupported(SPEC.child("capacity"), capacity, List.of("storage"));
        }
        PersistentVolumeClaimStrategy.positive(
                capacity.path("storage"), SPEC.child("capacity").key("storage"), errors);
        PersistentVolumeClaimStrategy.className(spec, "storageClassName", SPEC, errors);
        PersistentVolumeSourceValidation.validate(spec, SPEC, errors);
        ResourceRequirementsValidation.amounts(spec.path("capacity"), SPEC.child("capacity"), errors);
        ValueValidation.oneOf(
                spec, "persistentVolumeReclaimPolicy", List.of("Delete", "Recycle", "Retain"), SPEC, errors);
        ValueValidation.oneOf(spec, "volumeMode", List.of("Block", "Filesystem"), SPEC, errors);
        if (spec.path("nodeAffinity").isObject()
                && !spec.path("nodeAffinity").path("required").isObject()) {
            errors.required(SPEC.child("nodeAffinity", "required"), "must specify required node constraints");
        }
        if (spec.path("nodeAffinity").path("required").isObject()) {
            AffinityValidation.nodeSelector(
                    spec.path("nodeAffinity").path("required"), SPEC.child("nodeAffinity", "required"), errors);
        }
    }

    @Override
    public void validateUpdate(ObjectNode volume, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(volume, old, errors);
        ValueValidation.immutable(volume.path("spec"), old.path("spec"), "volumeMode", FieldPath.ROOT, errors);
        if (!PersistentVolumeSourceValidation.same(volume.path("spec"), old.path("spec"))) {
            errors.forbidden(
                    SPEC.child("persistentvolumesource"), "spec.persistentvolumesource is immutable after creation");
        }
        if (old.path("spec").has("nodeAffinity")) {
            ValueValidation.immutable(volume.path("spec"), old.path("spec"), "nodeAffinity", FieldPath.ROOT, errors);
        }
    }

    @Override
    public List<String> warnings(ObjectNode volume) {
        return VolumeWarnings.ofVolume(volume);
    }
}
