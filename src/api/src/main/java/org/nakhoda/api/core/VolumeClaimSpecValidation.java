package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.node.ObjectNode;

/** What persistent volume claims have in common with those that stand in a workload as templates. */
public final class VolumeClaimSpecValidation {
    private VolumeClaimSpecValidation() {}

    public static void setDefaults(ObjectNode claim) {
        if (claim.get("spec") instanceof ObjectNode spec) {
            JsonTreeAccessors.defaultChoice(spec, "volumeMode", "Filesystem");
            ResourceRequirementsValidation.roundUp(spec.path("resources").path("limits"));
            ResourceRequirementsValidation.roundUp(spec.path("resources").path("requests"));
        }
        ObjectNode status = JsonTreeAccessors.child(claim, "status");
        JsonTreeAccessors.defaultText(status, "phase", "Pending");
    }

    public static void validate(ObjectNode claim, FieldPath path, FieldErrors errors) {
        PersistentVolumeClaimStrategy.specRules(claim.path("spec"), path.child("spec"), errors);
    }
}
