package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTree;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.node.ObjectNode;

/** What persistent volume claims have in common with those that stand in a workload as templates. */
public final class ClaimSpecValidation {
    private ClaimSpecValidation() {}

    public static void setDefaults(ObjectNode claim) {
        if (claim.get("spec") instanceof ObjectNode spec) {
            JsonTree.defaultChoice(spec, "volumeMode", "Filesystem");
            ResourceValidation.roundUp(spec.path("resources").path("limits"));
            ResourceValidation.roundUp(spec.path("resources").path("requests"));
        }
        ObjectNode status = JsonTree.child(claim, "status");
        JsonTree.defaultText(status, "phase", "Pending");
    }

    public static void validate(ObjectNode claim, FieldPath path, FieldErrors errors) {
        PersistentVolumeClaimStrategy.specRules(claim.path("spec"), path.child("spec"), errors);
    }
}
