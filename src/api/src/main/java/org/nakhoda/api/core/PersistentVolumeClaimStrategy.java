package org.nakhoda.api.core;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What is special about claims to volumes: once made, they only grow and are bound. */
final class PersistentVolumeClaimStrategy extends ObjectStrategy {
    static final List<String> ACCESS_MODES =
            List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");
    private static final Set<String> SOURCES =
            Set.of("/PersistentVolumeClaim", "snapshot.storage.k8s.io/VolumeSnapshot");
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    private static final String ATTRIBUTES = "volumeAttributesClassName";
    private static final String RESIZING = "allocatedResourceStatuses";
    private static final List<String> RESIZE_STATES = List.of(
            "ControllerResizeInProgress",
            "ControllerResizeInfeasible",
            "NodeResizeInProgress",
            "NodeResizeInfeasible",
            "NodeResizePending");

    PersistentVolumeClaimStrategy() {
        super(Shape.STATUS);
    }

    @Override
    public void setDefaults(ObjectNode claim) {
        VolumeClaimSpecValidation.setDefaults(claim);
    }

    @Override
    public void prepareForCreate(ObjectNode claim, Instant now) {
        super.prepareForCreate(claim, now);
        claim.putObject("status").put("phase", "Pending");
        if (claim.get("spec") instanceof ObjectNode spec) {
            JsonNode source = spec.path("dataSource");
            // the older field never took anything else, and clients count on being ignored there
            if (!spec.has("dataSourceRef") && !SOURCES.contains(kindOf(source))) {
                spec.remove("dataSource");
            }
            nameBoth(spec);
        }
    }

    private static String kindOf(JsonNode source) {
        return JsonTreeAccessors.text(source, "apiGroup") + "/" + JsonTreeAccessors.text(source, "kind");
    }

    /** What a volume is filled from is told under the older and the newer name, unless it is in another namespace. */
    private static void nameBoth(ObjectNode spec) {
        JsonNode older = spec.path("dataSource");
        JsonNode newer = spec.path("dataSourceRef");
        if (older.isObject() && !newer.isObject()) {
            spec.set("dataSourceRef", older.deepCopy());
        } else if (newer.isObject()
                && !older.isObject()
                && JsonTreeAccessors.text(newer, "namespace").isEmpty()) {
            ObjectNode source = newer.deepCopy().asObject();
            source.remove("namespace");
            spec.set("dataSource", source);
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode claim, ObjectNode old) {
        super.prepareForUpdate(claim, old);
        for (ObjectNode one : List.of(claim, old)) {
            if (one.get("spec") instanceof ObjectNode spec) {
                nameBoth(spec);
            }
        }
    }

    @Override
    public void validate(ObjectNode claim, FieldErrors errors) {
        super.validate(claim, errors);
        specRules(claim.path("spec"), SPEC, errors);
    }

    /** The specification of a claim, also of one that a pod brings with it. */
    static void specRules(JsonNode spec, FieldPath path, FieldErrors errors) {
        accessModes(spec, path, errors);
        if (JsonTreeAccessors.isEmpty(spec.path("accessModes"))) {
            errors.required(path.child("accessModes"), "at least 1 access mode is required");
        }
        SelectorValidation.selector(spec.path("selector"), path.child("selector"), errors);
        ValueValidation.oneOf(spec, "volumeMode", List.of("Block", "Filesystem"), path, errors);
        JsonNode requests = spec.path("resources").path("requests");
        if (!requests.has("storage")) {
            errors.required(path.child("resources").key("storage"), "");
        } else {
            positive(requests.path("storage"), path.child("resources").key("storage"), errors);
        }
        className(spec, "storageClassName", path, errors);
        className(spec, ATTRIBUTES, path, errors);
        source(spec.path("dataSource"), path.child("dataSource"), errors);
        source(spec.path("dataSourceRef"), path.child("dataSourceRef"), errors);
        sources(spec, path, errors);
    }

    /** The older way of naming what a volume is filled from says the same as the newer one, or nothing. */
    private static void sources(JsonNode spec, FieldPath path, FieldErrors errors) {
        JsonNode older = spec.path("dataSource");
        JsonNode newer = spec.path("dataSourceRef");
        if (!older.isObject() || !newer.isObject()) {
            return;
        }
        if (!JsonTreeAccessors.text(newer, "namespace").isEmpty()) {
            errors.invalid(
                    path,
                    path.child("dataSource").toString(),
                    "may not be specified when dataSourceRef.namespace is specified");
        } else if (!ValueValidation.same(older, newer)) {
            errors.invalid(path, path.child("dataSource").toString(), "must match dataSourceRef");
        }
    }

    static void positive(JsonNode amount, FieldPath path, FieldErrors errors) {
        Quantity quantity = ResourceRequirementsValidation.quantity(amount);
        if (quantity != null && quantity.signum() <= 0) {
            errors.invalid(path, amount, "must be greater than zero");
        }
    }

    static void className(JsonNode spec, String field, FieldPath path, FieldErrors errors) {
        String name = JsonTreeAccessors.text(spec, field);
        String fault = name.isEmpty() ? null : NameValidation.subdomain(name);
        if (fault != null) {
            errors.invalid(path.child(field), name, fault);
        }
    }

    /** What a new volume is filled from: only claims have no group. */
    private static void source(JsonNode source, FieldPath path, FieldErrors errors) {
        if (!source.isObject()) {
            return;
        }
        ValueValidation.required(source, "name", path, errors);
        ValueValidation.required(source, "kind", path, errors);
        String group = JsonTreeAccessors.text(source, "apiGroup");
        if (group.isEmpty() && !JsonTreeAccessors.text(source, "kind").equals("PersistentVolumeClaim")) {
            errors.invalid(
                    path,
                    JsonTreeAccessors.text(source, "kind"),
                    "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        }
        if (!group.isEmpty() && NameValidation.subdomain(group) != null) {
            errors.invalid(path.child("apiGroup"), group, NameValidation.subdomain(group));
        }
    }

    static void accessModes(JsonNode spec, FieldPath path, FieldErrors errors) {
        FieldPath at = path.child("accessModes");
        boolean alone = false;
        boolean others = false;
        for (JsonNode mode : spec.path("accessModes")) {
            String text = mode.asString("");
            alone |= text.equals("ReadWriteOncePod");
            others |= !text.equals("ReadWriteOncePod") && ACCESS_MODES.contains(text);
            if (!ACCESS_MODES.contains(text)) {
                errors.notSupported(at, mode, ACCESS_MODES);
            }
        }
        if (alone && others) {
            errors.forbidden(at, "may not use ReadWriteOncePod with other access modes");
        }
    }

    @Override
    public void validateUpdate(ObjectNode claim, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(claim, old, errors);
        if (!(claim.path("spec") instanceof ObjectNode spec) || !(old.path("spec") instanceof ObjectNode before)) {
            return;
        }
        ObjectNode rest = spec.deepCopy();
        boolean bound = JsonTreeAccessors.text(old, "status", "phase").equals("Bound");
        if (bound
                && rest.path("resources").get("requests") instanceof ObjectNode requests
                && before.path("resources").path("requests").has("storage")) {
            requests.set("storage", before.path("resources").path("requests").path("storage"));
        }
        resized(spec, before, old.path("status"), errors);
        if (bound) {
            JsonTreeAccessors.carry(before, rest, ATTRIBUTES);
        }
        if (JsonTreeAccessors.text(before, "volumeName").isEmpty()) {
            rest.remove("volumeName");
        }
        JsonNode annotated = old.path("metadata").path("annotations").path(CLASS_ANNOTATION);
        boolean movesToField = JsonTreeAccessors.absent(before, "storageClassName")
                && annotated.isString()
                && annotated.equals(spec.path("storageClassName"));
        if (movesToField || JsonTreeAccessors.absent(before, "storageClassName") && annotated.isMissingNode()) {
            JsonTreeAccessors.carry(before, rest, "storageClassName");
        }
        classAnnotation(claim, annotated.asString(""), movesToField, errors);
        if (!ValueValidation.same(rest, before)) {
            errors.forbidden(
                    SPEC,
                    "spec is immutable after creation except resources.requests and volumeAttributesClassName for "
                            + "bound claims");
        }
        if (!JsonTreeAccessors.text(before, "volumeMode").equals(JsonTreeAccessors.text(spec, "volumeMode"))) {
            errors.invalid("volumeMode", spec.get("volumeMode"), "field is immutable");
        }
        attributes(spec, before, old.path("status"), errors);
    }

    /** The annotation overrides the field, also for quotas. It may only be removed, by the update that moves its value to the field. */
    private static void classAnnotation(ObjectNode claim, String before, boolean movesToField, FieldErrors errors) {
        JsonNode now = claim.path("metadata").path("annotations").path(CLASS_ANNOTATION);
        if (!now.asString("").equals(before) && !(movesToField && now.isMissingNode())) {
            errors.invalid(
                    FieldPath.of("metadata").child("annotations", CLASS_ANNOTATION),
                    now.asString(""),
                    "field is immutable");
        }
    }

    /** A class of attributes that was never applied may be taken back. */
    private static void attributes(ObjectNode spec, ObjectNode before, JsonNode status, FieldErrors errors) {
        if (spec.path(ATTRIBUTES).equals(before.path(ATTRIBUTES))
                || !status.hasNonNull("currentVolumeAttributesClassName")) {
            return;
        }
        if (JsonTreeAccessors.text(spec, ATTRIBUTES).isEmpty()) {
            errors.forbidden(
                    SPEC.child(ATTRIBUTES),
                    "update to " + (JsonTreeAccessors.absent(spec, ATTRIBUTES) ? "nil" : "empty string")
                            + " is forbidden when status.currentVolumeAttributesClassName is not nil");
        }
    }

    @Override
    public void validateStatusUpdate(ObjectNode claim, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(claim, old, errors);
        JsonNode status = claim.path("status");
        FieldPath path = FieldPath.of("status");
        ResourceRequirementsValidation.amounts(status.path("capacity"), path.child("capacity"), errors);
        onlyStorage(status, "allocatedResources", errors);
        ResourceRequirementsValidation.amounts(
                status.path("allocatedResources"), path.child("allocatedResources"), errors);
        onlyStorage(status, RESIZING, errors);
        for (JsonNode state : status.path(RESIZING)) {
            if (!RESIZE_STATES.contains(state.asString(""))) {
                errors.notSupported(path.child(RESIZING), state, RESIZE_STATES);
            }
        }
    }

    private static void onlyStorage(JsonNode status, String field, FieldErrors errors) {
        for (String name : status.path(field).propertyNames()) {
            if (name.indexOf('/') < 0 && !name.equals("storage")) {
                errors.notSupported(
                        FieldPath.of("status").child(field),
                        JsonNodeFactory.instance.stringNode(name),
                        List.of("storage"));
            }
        }
    }

    /** A claim may grow, and take back what it did not get of that. */
    private static void resized(JsonNode spec, JsonNode before, JsonNode status, FieldErrors errors) {
        Quantity now = ResourceRequirementsValidation.quantity(
                spec.path("resources").path("requests").path("storage"));
        Quantity was = ResourceRequirementsValidation.quantity(
                before.path("resources").path("requests").path("storage"));
        if (now == null || was == null || now.compareTo(was) >= 0) {
            return;
        }
        Quantity capacity =
                ResourceRequirementsValidation.quantity(status.path("capacity").path("storage"));
        if (capacity != null && now.compareTo(capacity) <= 0 || capacity == null && now.signum() <= 0) {
            errors.forbidden(
                    SPEC.child("resources", "requests").child("storage"), "field can not be less than status.capacity");
        }
    }

    @Override
    public List<String> warnings(ObjectNode claim) {
        return VolumeWarnings.ofClaim(claim);
    }
}
