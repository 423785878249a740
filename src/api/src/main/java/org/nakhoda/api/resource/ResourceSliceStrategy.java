package org.nakhoda.api.resource;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.core.AffinityValidation;
import org.nakhoda.api.storage.DriverNames;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about offers of devices. */
final class ResourceSliceStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final int MOST_DEVICES = 128;
    private static final int MOST_ELABORATE_DEVICES = 64;
    private static final int MOST_COUNTER_SETS = 8;

    ResourceSliceStrategy() {
        super(Scope.CLUSTER, Shape.SPEC, NameValidation::subdomain);
    }

    @Override
    public void validate(ObjectNode slice, FieldErrors errors) {
        super.validate(slice, errors);
        JsonNode spec = slice.path("spec");
        DriverNames.required(spec, "driver", SPEC, errors);
        pool(spec.path("pool"), SPEC.child("pool"), errors);
        where(spec, errors);
        if (spec.has("sharedCounters") && spec.has("devices")) {
            errors.invalid(SPEC, "", "only one of `sharedCounters` or `devices` is allowed");
        }
        JsonNode devices = spec.path("devices");
        int most = devices.valueStream().anyMatch(ResourceSliceStrategy::isElaborate)
                ? MOST_ELABORATE_DEVICES
                : MOST_DEVICES;
        if (DraLimits.holds(devices, most, SPEC.child("devices"), errors)) {
            int index = 0;
            for (ObjectNode device : JsonTreeAccessors.objects(devices)) {
                boolean placed = JsonTreeAccessors.flag(spec, "perDeviceNodeSelection");
                DeviceValidation.validate(device, placed, SPEC.child("devices").index(index++), errors);
            }
            DraLimits.unique(devices, device -> JsonTreeAccessors.text(device, "name"), SPEC.child("devices"), errors);
        }
        counters(spec.path("sharedCounters"), SPEC.child("sharedCounters"), errors);
    }

    /** Whether a scheduler has more to do for a device than to look at its attributes. */
    private static boolean isElaborate(JsonNode device) {
        return !JsonTreeAccessors.isEmpty(device.path("taints"))
                || !JsonTreeAccessors.isEmpty(device.path("consumesCounters"))
                || device.path("attributes").valueStream().anyMatch(value -> value.valueStream()
                        .anyMatch(JsonNode::isArray));
    }

    private static void counters(JsonNode sets, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(sets, MOST_COUNTER_SETS, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode set : JsonTreeAccessors.objects(sets)) {
            FieldPath at = path.index(index++);
            if (ValueValidation.required(set, "name", at, errors)) {
                DeviceNames.label(set, "name", at, errors);
            }
            DeviceValidation.counterMap(set, at, errors);
        }
        DraLimits.unique(sets, set -> JsonTreeAccessors.text(set, "name"), path, errors);
    }

    private static void pool(JsonNode pool, FieldPath path, FieldErrors errors) {
        DeviceNames.pool(pool, "name", path, errors);
        if (JsonTreeAccessors.number(pool, "resourceSliceCount", 0) <= 0) {
            errors.invalid(
                    path.child("resourceSliceCount"), pool.path("resourceSliceCount"), "must be greater than zero");
        }
        if (JsonTreeAccessors.number(pool, "generation", 0) < 0) {
            errors.invalid(path.child("generation"), pool.path("generation"), "must be greater than or equal to zero");
        }
    }

    private static void where(JsonNode spec, FieldErrors errors) {
        if (spec.has("nodeName")) {
            DeviceValidation.node(spec.path("nodeName"), SPEC.child("nodeName"), errors);
        }
        if (spec.path("nodeSelector").isObject()) {
            FieldPath path = SPEC.child("nodeSelector");
            AffinityValidation.nodeSelector(spec.path("nodeSelector"), path, errors);
            if (spec.path("nodeSelector").path("nodeSelectorTerms").size() != 1) {
                errors.invalid(
                        path.child("nodeSelectorTerms"), spec.path("nodeSelector"), "must have exactly one term");
            }
        }
        for (String flag : List.of("allNodes", "perDeviceNodeSelection")) {
            if (spec.has(flag) && !JsonTreeAccessors.flag(spec, flag)) {
                errors.invalid(SPEC.child(flag), spec.path(flag), "must be either unset or set to true");
            }
        }
        int ways = (JsonTreeAccessors.text(spec, "nodeName").isEmpty() ? 0 : 1)
                + (spec.path("nodeSelector").isObject() ? 1 : 0)
                + (JsonTreeAccessors.flag(spec, "allNodes") ? 1 : 0)
                + (JsonTreeAccessors.flag(spec, "perDeviceNodeSelection") ? 1 : 0);
        String rule = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";
        if (ways == 0) {
            errors.required(SPEC, rule);
        } else if (ways > 1) {
            errors.invalid(SPEC, spec, rule);
        }
    }

    @Override
    public void validateUpdate(ObjectNode slice, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(slice, old, errors);
        JsonNode spec = slice.path("spec");
        JsonNode before = old.path("spec");
        ValueValidation.immutable(spec, before, "driver", SPEC, errors);
        ValueValidation.immutable(spec, before, "nodeName", SPEC, errors);
        ValueValidation.immutable(spec.path("pool"), before.path("pool"), "name", SPEC.child("pool"), errors);
    }
}
