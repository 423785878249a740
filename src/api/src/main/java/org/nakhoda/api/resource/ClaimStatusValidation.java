package org.nakhoda.api.resource;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.AffinityValidation;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.storage.DriverNames;
import org.nakhoda.api.validation.ConditionValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What a claim was given, who uses it, and what drivers tell of its devices. */
final class ClaimStatusValidation {
    private static final FieldPath STATUS = FieldPath.of("status");
    private static final int MOST_CONSUMERS = 256;
    private static final int MOST_RESULTS = 32;
    private static final int MOST_CONDITIONS = 8;
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private ClaimStatusValidation() {}

    static void validate(ObjectNode claim, ObjectNode old, FieldErrors errors) {
        JsonNode status = claim.path("status");
        JsonNode allocation = status.path("allocation");
        consumers(status, errors);
        devices(status, old.path("status"), errors);
        if (old.path("status").path("allocation").isObject() && allocation.isObject()) {
            ValueValidation.immutable(status, old.path("status"), "allocation", STATUS, errors);
        } else if (allocation.isObject()) {
            allocation(allocation, DeviceClaimValidation.requestNames(claim.path("spec")), errors);
        }
    }

    /** What drivers told of a device ends with its allocation, without their help. */
    static void forgetDeallocated(ObjectNode claim, ObjectNode old) {
        Set<String> deallocated = allocated(old.path("status"));
        deallocated.removeAll(allocated(claim.path("status")));
        if (deallocated.isEmpty() || !claim.path("status").path("devices").isArray()) {
            return;
        }
        ArrayNode devices = JsonTreeAccessors.list(JsonTreeAccessors.child(claim, "status"), "devices");
        devices.removeIf(device -> deallocated.contains(key((ObjectNode) device)));
        if (devices.isEmpty()) {
            JsonTreeAccessors.child(claim, "status").remove("devices");
        }
    }

    private static Set<String> allocated(JsonNode status) {
        Set<String> keys = new HashSet<>();
        JsonTreeAccessors.objects(status.path("allocation").path("devices"), "results")
                .forEach(result -> keys.add(key(result)));
        return keys;
    }

    private static void consumers(JsonNode status, FieldErrors errors) {
        JsonNode consumers = status.path("reservedFor");
        FieldPath path = STATUS.child("reservedFor");
        if (!JsonTreeAccessors.isEmpty(consumers) && !status.path("allocation").isObject()) {
            errors.forbidden(path, "may not be specified when `allocated` is not set");
        }
        if (!DraLimits.holds(consumers, MOST_CONSUMERS, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode consumer : JsonTreeAccessors.objects(consumers)) {
            FieldPath at = path.index(index++);
            for (String field : List.of("resource", "name", "uid")) {
                ValueValidation.required(consumer, field, at, errors);
            }
        }
        DraLimits.unique(consumers, consumer -> JsonTreeAccessors.text(consumer, "uid"), path, errors);
    }

    private static void allocation(JsonNode allocation, Set<String> requests, FieldErrors errors) {
        FieldPath path = STATUS.child("allocation");
        FieldPath results = path.child("devices", "results");
        if (DraLimits.holds(allocation.path("devices").path("results"), MOST_RESULTS, results, errors)) {
            int index = 0;
            for (ObjectNode result : JsonTreeAccessors.objects(allocation.path("devices"), "results")) {
                FieldPath at = results.index(index++);
                DeviceClaimValidation.reference(
                        JsonTreeAccessors.text(result, "request"), requests, at.child("request"), errors);
                identity(result, at, errors);
                BindingConditionValidation.validate(result, at, errors);
            }
        }
        // a class has as many as a claim
        DeviceClaimValidation.configurations(
                allocation.path("devices").path("config"),
                2 * DeviceClaimValidation.MOST_CONFIGURATIONS,
                requests,
                path.child("devices", "config"),
                errors);
        int index = 0;
        for (ObjectNode config : JsonTreeAccessors.objects(allocation.path("devices"), "config")) {
            FieldPath at = path.child("devices", "config").index(index++);
            if (ValueValidation.required(config, "source", at, errors)) {
                ValueValidation.oneOf(config, "source", List.of("FromClaim", "FromClass"), at, errors);
            }
        }
        if (allocation.path("nodeSelector").isObject()) {
            AffinityValidation.nodeSelector(allocation.path("nodeSelector"), path.child("nodeSelector"), errors);
        }
    }

    private static void identity(ObjectNode device, FieldPath path, FieldErrors errors) {
        DriverNames.required(device, "driver", path, errors);
        DeviceNames.pool(device, "pool", path, errors);
        DeviceNames.label(device, "device", path, errors);
        if (device.has("shareID")
                && !UID.matcher(JsonTreeAccessors.text(device, "shareID")).matches()) {
            errors.invalid(path.child("shareID"), device.path("shareID"), "must be a UUID in lower case");
        }
    }

    private static boolean isInterfaceAddress(String text) {
        return IpPrefix.tryParse(text)
                .filter(prefix ->
                        !prefix.address().isMapped() && prefix.toString().equals(text))
                .isPresent();
    }

    private static void devices(JsonNode status, JsonNode before, FieldErrors errors) {
        Set<JsonNode> stored = new HashSet<>();
        before.path("devices")
                .forEach(device -> device.path("networkData").path("ips").forEach(stored::add));
        Set<String> allocated = allocated(status);
        FieldPath path = STATUS.child("devices");
        int index = 0;
        for (ObjectNode device : JsonTreeAccessors.objects(status, "devices")) {
            FieldPath at = path.index(index++);
            identity(device, at, errors);
            if (!allocated.contains(key(device))) {
                errors.invalid(at, key(device), "must be an allocated device in the claim");
            }
            if (DraLimits.holds(device.path("conditions"), MOST_CONDITIONS, at.child("conditions"), errors)) {
                ConditionValidation.validate(device.path("conditions"), at.child("conditions"), errors);
            }
            int position = 0;
            for (JsonNode address : device.path("networkData").path("ips")) {
                if (!stored.contains(address) && !isInterfaceAddress(address.asString(""))) {
                    errors.invalid(
                            at.child("networkData", "ips").index(position),
                            address,
                            "must be an address in canonical form with the length of its network's prefix, such as 10.9.8.7/24");
                }
                position++;
            }
            if (device.has("data")) {
                DeviceClaimValidation.document(device.path("data"), at.child("data"), errors);
            }
        }
        DraLimits.unique(status.path("devices"), ClaimStatusValidation::key, path, errors);
    }

    private static String key(ObjectNode device) {
        return String.join(
                "/",
                JsonTreeAccessors.text(device, "driver"),
                JsonTreeAccessors.text(device, "pool"),
                JsonTreeAccessors.text(device, "device"),
                JsonTreeAccessors.text(device, "shareID"));
    }
}
