package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Nodes: the node agent writes their status at creation too, and labels them with it. */
final class NodeStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final FieldPath STATUS = FieldPath.of("status");
    private static final String TAINTS = "scheduler.alpha.kubernetes.io/taints";
    private static final String AVOID_PODS = "scheduler.alpha.kubernetes.io/preferAvoidPods";
    private static final Pattern FEATURE = Pattern.compile("[A-Z][A-Za-z0-9]*(/[A-Za-z][A-Za-z0-9]*)*");
    private static final int LONGEST_FEATURE = 253;

    NodeStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::subdomain);
    }

    /** A node registers itself with its status. */
    @Override
    public void prepareForCreate(ObjectNode node, java.time.Instant now) {}

    @Override
    public void setDefaults(ObjectNode node) {
        ranges(JsonTreeAccessors.child(node, "spec"));
        ResourceRequirementsValidation.roundUp(node.path("status").path("capacity"));
        ResourceRequirementsValidation.roundUp(node.path("status").path("allocatable"));
        if (node.get("status") instanceof ObjectNode status && JsonTreeAccessors.absent(status, "allocatable")) {
            if (status.has("capacity")) {
                status.set("allocatable", status.get("capacity").deepCopy());
            }
        }
    }

    /** The older field is the first of the newer list, and wins. */
    private static void ranges(ObjectNode spec) {
        String one = JsonTreeAccessors.text(spec, "podCIDR");
        String first = spec.path("podCIDRs").path(0).asString("");
        if (one.isEmpty() && !first.isEmpty()) {
            spec.put("podCIDR", first);
        } else if (!one.isEmpty() && !one.equals(first)) {
            spec.putArray("podCIDRs").add(one);
        }
    }

    @Override
    public void validate(ObjectNode node, FieldErrors errors) {
        super.validate(node, errors);
        JsonNode spec = node.path("spec");
        annotations(node, errors);
        taints(spec.path("taints"), FieldPath.of("metadata").child("taints"), errors);
        Set<Integer> families = new HashSet<>();
        int index = 0;
        for (JsonNode cidr : spec.path("podCIDRs")) {
            Optional<IpPrefix> network = IpFieldValidation.network(
                    cidr.asString(""), SPEC.child("podCIDRs").index(index++), errors);
            if (network.isPresent() && !families.add(network.get().address().bits())) {
                errors.invalid(SPEC.child("podCIDRs"), cidr, "may specify no more than one CIDR for each IP family");
            }
        }
        ValueValidation.positive(
                node.at("/status/nodeInfo/swap"), "capacity", STATUS.child("nodeInfo", "swap"), errors);
        status(node, errors);
    }

    private static void taints(JsonNode taints, FieldPath path, FieldErrors errors) {
        int index = 0;
        Set<String> seen = new HashSet<>();
        for (ObjectNode taint : JsonTreeAccessors.objects(taints)) {
            FieldPath at = path.index(index++);
            String badKey = NameValidation.qualified(JsonTreeAccessors.text(taint, "key"));
            if (badKey != null) {
                errors.invalid(at.child("key"), taint.path("key"), badKey);
            }
            if (!seen.add(JsonTreeAccessors.text(taint, "key") + ":" + JsonTreeAccessors.text(taint, "effect"))) {
                errors.duplicate(at, taint);
            }
            String fault = NameValidation.labelValue(JsonTreeAccessors.text(taint, "value"));
            if (fault != null) {
                errors.invalid(at.child("value"), taint.path("value"), fault);
            }
            if (ValueValidation.required(taint, "effect", at, errors)) {
                ValueValidation.oneOf(taint, "effect", TolerationValidation.EFFECTS, at, errors);
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode node, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(node, old, errors);
        JsonNode ranges = old.path("spec").path("podCIDRs");
        if (!JsonTreeAccessors.isEmpty(ranges)
                && !ranges.equals(node.path("spec").path("podCIDRs"))) {
            errors.forbidden(SPEC.child("podCIDRs"), "node updates may not change podCIDR except from \"\" to valid");
        }
        if (!JsonTreeAccessors.text(old, "spec", "providerID").isEmpty()) {
            ValueValidation.immutable(node.path("spec"), old.path("spec"), "providerID", SPEC, errors);
        }
        if (!JsonTreeAccessors.text(node, "spec", "externalID")
                .equals(JsonTreeAccessors.text(old, "spec", "externalID"))) {
            errors.forbidden(SPEC.child("externalID"), "may not be updated");
        }
    }

    @Override
    public List<String> warnings(ObjectNode node) {
        return JsonTreeAccessors.text(node, "spec", "externalID").isEmpty()
                ? List.of()
                : List.of("spec.externalID: this field is deprecated, and is unused by Kubernetes");
    }

    @Override
    public void validateStatusUpdate(ObjectNode node, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(node, old, errors);
        errors.addNew(node, old, NodeStrategy::annotations);
        errors.addNew(node, old, NodeStrategy::status);
        errors.addNew(node, old, NodeStrategy::duplicateAddresses);
    }

    private static void status(JsonNode node, FieldErrors errors) {
        for (String list : List.of("capacity", "allocatable")) {
            for (Map.Entry<String, JsonNode> entry :
                    node.path("status").path(list).properties()) {
                ResourceRequirementsValidation.nodeAmount(
                        entry.getKey(), entry.getValue(), STATUS.child(list, entry.getKey()), errors);
            }
        }
        int index = 0;
        String previous = "";
        for (JsonNode feature : node.path("status").path("declaredFeatures")) {
            FieldPath at = STATUS.child("declaredFeatures").index(index++);
            String name = feature.asString("");
            if (name.length() > LONGEST_FEATURE || !FEATURE.matcher(name).matches()) {
                errors.invalid(at, feature, "must be a name such as MyFeature or MyFeature/itsPart");
            } else if (name.equals(previous)) {
                errors.duplicate(at, feature);
            } else if (name.compareTo(previous) < 0) {
                errors.invalid(at, feature, "list must be sorted alphabetically");
            }
            previous = name;
        }
    }

    /** Kubernetes checks this on updates only. */
    private static void duplicateAddresses(JsonNode node, FieldErrors errors) {
        Set<List<String>> seen = new HashSet<>();
        int index = 0;
        for (JsonNode address : node.path("status").path("addresses")) {
            if (!seen.add(
                    List.of(JsonTreeAccessors.text(address, "type"), JsonTreeAccessors.text(address, "address")))) {
                errors.duplicate(STATUS.child("addresses").index(index), address);
            }
            index++;
        }
    }

    private static void annotations(JsonNode node, FieldErrors errors) {
        JsonNode annotations = node.path("metadata").path("annotations");
        FieldPath path = FieldPath.of("metadata").child("annotations");
        if (!JsonTreeAccessors.text(annotations, TAINTS).isEmpty()) {
            AnnotationJson.parse(JsonTreeAccessors.text(annotations, TAINTS))
                    .filter(AnnotationJson::isListOfObjects)
                    .ifPresentOrElse(
                            list -> taints(list, path.child(TAINTS), errors),
                            () -> errors.invalid(path, TAINTS, "must be a JSON list of taints"));
        }
        String avoided = JsonTreeAccessors.text(annotations, AVOID_PODS);
        if (!avoided.isEmpty()
                && AnnotationJson.parse(avoided)
                        .filter(NodeStrategy::namesControllers)
                        .isEmpty()) {
            errors.invalid(
                    path.key(AVOID_PODS),
                    avoided,
                    "must be a JSON object whose preferAvoidPods each have a controller as podSignature.podController");
        }
    }

    private static boolean namesControllers(JsonNode avoided) {
        return avoided.isObject()
                && avoided.path("preferAvoidPods")
                        .valueStream()
                        .allMatch(entry -> JsonTreeAccessors.flag(
                                entry.path("podSignature").path("podController"), "controller"));
    }
}
