package org.nakhoda.api.storage;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about CSI drivers. */
final class CsiDriverStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final List<String> MODES = List.of("Ephemeral", "Persistent");
    private static final long LEAST_TOKEN_SECONDS = 600;

    CsiDriverStrategy() {
        super(Scope.CLUSTER, Shape.SPEC, DriverNames::fault);
    }

    /** The generation is there when there have been several. */
    @Override
    public void prepareForCreate(ObjectNode driver, Instant now) {}

    @Override
    public List<String> warnings(ObjectNode driver) {
        JsonNode spec = driver.path("spec");
        return spec.path("tokenRequests").isEmpty() || spec.has("serviceAccountTokenInSecrets")
                ? List.of()
                : List.of(
                        "spec.tokenRequests: set spec.serviceAccountTokenInSecrets to true, so that tokens are not passed"
                                + " in the volume context, which drivers may log");
    }

    @Override
    public List<String> updateWarnings(ObjectNode driver, ObjectNode old) {
        boolean same = driver.path("spec")
                .path("tokenRequests")
                .equals(old.path("spec").path("tokenRequests"));
        return same ? List.of() : warnings(driver);
    }

    @Override
    public void setDefaults(ObjectNode driver) {
        ObjectNode spec = JsonTreeAccessors.child(driver, "spec");
        JsonTreeAccessors.defaultFlag(spec, "attachRequired", true);
        JsonTreeAccessors.defaultFlag(spec, "podInfoOnMount", false);
        JsonTreeAccessors.defaultFlag(spec, "storageCapacity", false);
        JsonTreeAccessors.defaultFlag(spec, "requiresRepublish", false);
        JsonTreeAccessors.defaultFlag(spec, "seLinuxMount", false);
        JsonTreeAccessors.defaultFlag(spec, "preventPodSchedulingIfMissing", false);
        JsonTreeAccessors.defaultChoice(spec, "fsGroupPolicy", "ReadWriteOnceWithFSType");
        if (JsonTreeAccessors.isEmpty(spec.path("volumeLifecycleModes"))) {
            JsonTreeAccessors.list(spec, "volumeLifecycleModes").add("Persistent");
        }
    }

    @Override
    public void validate(ObjectNode driver, FieldErrors errors) {
        super.validate(driver, errors);
        JsonNode spec = driver.path("spec");
        ValueValidation.oneOf(spec, "fsGroupPolicy", List.of("File", "None", "ReadWriteOnceWithFSType"), SPEC, errors);
        for (JsonNode mode : spec.path("volumeLifecycleModes")) {
            if (!MODES.contains(mode.asString(""))) {
                errors.notSupported(SPEC.child("volumeLifecycleModes"), mode, MODES);
            }
        }
        Set<String> audiences = new HashSet<>();
        int index = 0;
        for (ObjectNode token : JsonTreeAccessors.objects(spec, "tokenRequests")) {
            FieldPath at = SPEC.child("tokenRequests").index(index++);
            if (!audiences.add(JsonTreeAccessors.text(token, "audience"))) {
                errors.duplicate(at.child("audience"), token.path("audience"));
            }
            long seconds = JsonTreeAccessors.number(token, "expirationSeconds", LEAST_TOKEN_SECONDS);
            if (seconds < LEAST_TOKEN_SECONDS) {
                errors.invalid(
                        at.child("expirationSeconds"),
                        token.path("expirationSeconds"),
                        "may not specify a duration less than 10 minutes");
            } else if (seconds > 1L << 32) {
                errors.invalid(
                        at.child("expirationSeconds"),
                        token.path("expirationSeconds"),
                        "may not specify a duration larger than 2^32 seconds");
            }
        }
        if (JsonTreeAccessors.number(spec, "nodeAllocatableUpdatePeriodSeconds", 10) < 10) {
            errors.invalid(
                    SPEC.child("nodeAllocatableUpdatePeriodSeconds"),
                    spec.path("nodeAllocatableUpdatePeriodSeconds"),
                    "must be greater than or equal to 10 seconds");
        }
    }

    @Override
    public void validateUpdate(ObjectNode driver, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(driver, old, errors);
        ValueValidation.immutable(driver.path("spec"), old.path("spec"), "attachRequired", SPEC, errors);
        ValueValidation.immutable(driver.path("spec"), old.path("spec"), "volumeLifecycleModes", SPEC, errors);
    }
}
