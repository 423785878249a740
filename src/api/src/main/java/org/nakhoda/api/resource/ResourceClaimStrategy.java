package org.nakhoda.api.resource;

import java.time.Instant;
import java.util.List;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.node.ObjectNode;

/** What is special about claims to devices: they never change; what they were given is their status. */
final class ResourceClaimStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");

    ResourceClaimStrategy() {
        super(Shape.STATUS);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void setDefaults(ObjectNode claim) {
        DeviceClaimValidation.setDefaults(claim.path("spec"));
    }

    @Override
    public void validate(ObjectNode claim, FieldErrors errors) {
        super.validate(claim, errors);
        DeviceClaimValidation.validate(claim.path("spec"), SPEC, errors);
    }

    @Override
    public void validateUpdate(ObjectNode claim, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(claim, old, errors);
        ValueValidation.immutable(claim, old, "spec", FieldPath.ROOT, errors);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode claim, ObjectNode old, Instant now) {
        super.prepareForStatusUpdate(claim, old, now);
        ClaimStatusValidation.forgetDeallocated(claim, old);
    }

    @Override
    public void validateStatusUpdate(ObjectNode claim, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(claim, old, errors);
        ClaimStatusValidation.validate(claim, old, errors);
    }
}
