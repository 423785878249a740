package org.nakhoda.api.resource;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.AffinityValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One device of a slice: what it is, how much it has, and where it can be used. */
final class DeviceValidation {
    private static final int MOST_ATTRIBUTES = 32;
    private static final int MOST_VALUES = 48;
    private static final int LONGEST_VALUE = 64;
    private static final int MOST_COUNTER_SETS = 2;
    private static final int MOST_COUNTERS = 32;
    /** Of semver.org, 2.0.0. */
    private static final Pattern VERSION = version();

    private static final List<String> PLAIN = List.of("bool", "int", "string", "version");
    private static final List<String> LISTS = List.of("bools", "ints", "strings", "versions");

    private DeviceValidation() {}

    private static Pattern version() {
        String number = "(0|[1-9]\\d*)";
        String before = "(0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*)";
        String build = "[0-9a-zA-Z-]+";
        return Pattern.compile(number + "\\." + number + "\\." + number + "(-" + before + "(\\." + before + ")*)?(\\+"
                + build + "(\\." + build + ")*)?");
    }

    /** @param placed whether each device says which nodes can use it, and not the slice */
    static void validate(ObjectNode device, boolean placed, FieldPath path, FieldErrors errors) {
        DeviceNames.label(device, "name", path, errors);
        JsonNode attributes = device.path("attributes");
        JsonNode capacity = device.path("capacity");
        int size = attributes.size() + capacity.size();
        if (size > MOST_ATTRIBUTES) {
            errors.invalid(
                    path,
                    size + " items",
                    "may have at most " + MOST_ATTRIBUTES + " attributes and capacities in total");
        }
        int values = 0;
        for (Map.Entry<String, JsonNode> attribute : attributes.properties()) {
            DeviceNames.qualified(attribute.getKey(), path.child("attributes"), errors);
            attribute(attribute.getValue(), path.child("attributes").key(attribute.getKey()), errors);
            values += Math.max(
                    1,
                    LISTS.stream()
                            .mapToInt(list -> attribute.getValue().path(list).size())
                            .sum());
        }
        if (values > MOST_VALUES) {
            errors.invalid(path, values + " items", "may have at most " + MOST_VALUES + " attribute values in total");
        }
        boolean shared = JsonTreeAccessors.flag(device, "allowMultipleAllocations");
        for (Map.Entry<String, JsonNode> one : capacity.properties()) {
            DeviceNames.qualified(one.getKey(), path.child("capacity"), errors);
            if (!shared && one.getValue().path("requestPolicy").isObject()) {
                errors.forbidden(
                        path.child("capacity").key(one.getKey()).child("requestPolicy"),
                        "allowMultipleAllocations must be true");
            }
        }
        DeviceTaintValidation.taints(device.path("taints"), path.child("taints"), errors);
        counters(device.path("consumesCounters"), path.child("consumesCounters"), errors);
        where(device, placed, path, errors);
        BindingConditionValidation.validate(device, path, errors);
    }

    /** Each attribute has a value of one type, or several of one. */
    private static void attribute(JsonNode attribute, FieldPath path, FieldErrors errors) {
        int types = 0;
        for (String type : PLAIN) {
            if (attribute.has(type)) {
                types++;
                value(type, attribute.path(type), path.child(type), errors);
            }
        }
        for (String type : LISTS) {
            if (attribute.has(type)) {
                types++;
                if (JsonTreeAccessors.isEmpty(attribute.path(type))) {
                    errors.invalid(path.child(type), attribute.path(type), "must not be empty if specified");
                }
                int index = 0;
                for (JsonNode value : attribute.path(type)) {
                    value(
                            type.substring(0, type.length() - 1),
                            value,
                            path.child(type).index(index++),
                            errors);
                }
            }
        }
        if (types != 1) {
            errors.invalid(path, attribute, "exactly one value must be specified");
        }
    }

    private static void value(String type, JsonNode value, FieldPath path, FieldErrors errors) {
        String text = value.asString("");
        if (type.equals("version") && !VERSION.matcher(text).matches()) {
            errors.invalid(path, value, "must be a version as semver.org describes them, such as 1.2.3");
        }
        if (value.isString() && text.length() > LONGEST_VALUE) {
            errors.tooLong(path, LONGEST_VALUE);
        }
    }

    private static void counters(JsonNode consumed, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(consumed, MOST_COUNTER_SETS, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode set : JsonTreeAccessors.objects(consumed)) {
            FieldPath at = path.index(index++);
            if (ValueValidation.required(set, "counterSet", at, errors)) {
                DeviceNames.label(set, "counterSet", at, errors);
            }
            counterMap(set, at, errors);
        }
        DraLimits.unique(consumed, set -> JsonTreeAccessors.text(set, "counterSet"), path, errors);
    }

    /** The counters of a set, or what a device takes of them. */
    static void counterMap(ObjectNode set, FieldPath path, FieldErrors errors) {
        JsonNode counters = set.path("counters");
        if (JsonTreeAccessors.isEmpty(counters)) {
            errors.required(path.child("counters"), "");
        } else if (DraLimits.holds(counters, MOST_COUNTERS, path.child("counters"), errors)) {
            counters.propertyNames().forEach(name -> DeviceNames.label(name, path.child("counters"), errors));
        }
    }

    private static void where(ObjectNode device, boolean placed, FieldPath path, FieldErrors errors) {
        List<String> ways = List.of("nodeName", "nodeSelector", "allNodes");
        long said = ways.stream().filter(device::has).count();
        if (!placed) {
            if (said > 0) {
                errors.invalid(
                        path,
                        device.path("name"),
                        "`nodeName`, `nodeSelector` and `allNodes` need `perDeviceNodeSelection` in the slice");
            }
            return;
        }
        if (device.has("nodeName")) {
            node(device.path("nodeName"), path.child("nodeName"), errors);
        }
        if (device.has("nodeSelector")) {
            AffinityValidation.nodeSelector(device.path("nodeSelector"), path.child("nodeSelector"), errors);
        }
        if (device.has("allNodes") && !JsonTreeAccessors.flag(device, "allNodes")) {
            errors.invalid(path.child("allNodes"), device.path("allNodes"), "must be either unset or set to true");
        }
        String rule = "exactly one of `nodeName`, `nodeSelector` and `allNodes` is required, because the slice"
                + " sets `perDeviceNodeSelection`";
        if (said == 0) {
            errors.required(path, rule);
        } else if (said > 1) {
            errors.invalid(path, device.path("name"), rule);
        }
    }

    static void node(JsonNode name, FieldPath path, FieldErrors errors) {
        String fault = NameValidation.subdomain(name.asString(""));
        if (fault != null) {
            errors.invalid(path, name, fault);
        }
    }
}
