package org.nakhoda.api.core;

import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What may change in a pod: images, activeDeadlineSeconds (set once, or shortened), tolerations (added), a negative
 * terminationGracePeriodSeconds (to 1), and scheduling gates (removed). Compares what is left after these.
 */
public final class PodUpdateValidation {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final FieldPath ANNOTATIONS = FieldPath.of("metadata").child("annotations");

    private PodUpdateValidation() {}

    static void validate(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        annotations(pod, old, errors);
        JsonNode spec = pod.path("spec");
        JsonNode before = old.path("spec");
        if (ValueValidation.same(spec, before) || !spec.isObject() || !before.isObject()) {
            return;
        }
        activeDeadline(spec, before, errors);
        addedOnly(spec.path("tolerations"), before.path("tolerations"), errors);
        gatesRemovedOnly(spec.path("schedulingGates"), before.path("schedulingGates"), errors);

        ObjectNode rest = ((ObjectNode) spec).deepCopy();
        ObjectNode was = (ObjectNode) before;
        JsonTreeAccessors.carry(was, rest, "activeDeadlineSeconds");
        JsonTreeAccessors.carry(was, rest, "tolerations");
        JsonTreeAccessors.carry(was, rest, "schedulingGates");
        if (JsonTreeAccessors.number(was, "terminationGracePeriodSeconds", 0) < 0
                && JsonTreeAccessors.number(rest, "terminationGracePeriodSeconds", 0) == 1) {
            JsonTreeAccessors.carry(was, rest, "terminationGracePeriodSeconds");
        }
        if (!JsonTreeAccessors.isEmpty(was.path("schedulingGates"))) {
            GatedPodUpdateValidation.validate(spec, was, errors);
            JsonTreeAccessors.carry(was, rest, "nodeSelector");
            GatedPodUpdateValidation.takeBack(rest, was);
        }
        for (String list : List.of("containers", "initContainers")) {
            if (!images(rest.path(list), was.path(list))) {
                errors.forbidden(SPEC.child(list), "pod updates may not add or remove containers");
                return;
            }
        }
        if (!ValueValidation.same(rest, was)) {
            errors.forbidden(
                    SPEC,
                    "pod updates may not change fields other than `spec.containers[*].image`,"
                            + "`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only "
                            + "additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be "
                            + "set to 1 if it was previously negative)");
        }
    }

    private static boolean images(JsonNode containers, JsonNode before) {
        if (containers.size() != before.size()) {
            return false;
        }
        for (int i = 0; i < containers.size(); i++) {
            if (containers.get(i) instanceof ObjectNode container
                    && before.get(i) instanceof ObjectNode was
                    && !JsonTreeAccessors.text(container, "image").isEmpty()) {
                JsonTreeAccessors.carry(was, container, "image");
            }
        }
        return true;
    }

    private static void activeDeadline(JsonNode spec, JsonNode before, FieldErrors errors) {
        FieldPath path = SPEC.child("activeDeadlineSeconds");
        long was = JsonTreeAccessors.number(before, "activeDeadlineSeconds", Long.MAX_VALUE);
        JsonNode value = spec.path("activeDeadlineSeconds");
        if (value.isMissingNode()) {
            if (was != Long.MAX_VALUE) {
                errors.invalid(path, (JsonNode) null, "must not update from a positive integer to nil value");
            }
        } else if (value.asLong() > was) {
            errors.invalid(path, value, "must be less than or equal to previous value");
        }
    }

    /** Each old toleration must still be there; how long it tolerates may change. */
    private static void addedOnly(JsonNode tolerations, JsonNode before, FieldErrors errors) {
        for (ObjectNode old : JsonTreeAccessors.objects(before)) {
            boolean found = false;
            for (ObjectNode one : JsonTreeAccessors.objects(tolerations)) {
                found |= JsonTreeAccessors.text(old, "key").equals(JsonTreeAccessors.text(one, "key"))
                        && JsonTreeAccessors.text(old, "operator").equals(JsonTreeAccessors.text(one, "operator"))
                        && JsonTreeAccessors.text(old, "value").equals(JsonTreeAccessors.text(one, "value"))
                        && JsonTreeAccessors.text(old, "effect").equals(JsonTreeAccessors.text(one, "effect"));
            }
            if (!found) {
                errors.forbidden(
                        SPEC.child("tolerations"),
                        "existing toleration can not be modified except its tolerationSeconds");
                return;
            }
        }
    }

    private static void gatesRemovedOnly(JsonNode gates, JsonNode before, FieldErrors errors) {
        int index = 0;
        for (JsonNode gate : gates) {
            boolean known = false;
            for (JsonNode old : before) {
                known |= old.equals(gate);
            }
            if (!known) {
                errors.forbidden(
                        SPEC.child("schedulingGates").index(index).child("name"),
                        "only deletion is allowed, but found new scheduling gate '"
                                + JsonTreeAccessors.text(gate, "name") + "'");
            }
            index++;
        }
    }

    /** For status updates and bindings, which write annotations although the pod as a whole is not validated. */
    public static void annotationsOfSubresource(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        annotations(pod, old, errors);
        errors.addNew(pod, old, (one, found) -> PodAnnotationValidation.validate(one, ANNOTATIONS, found));
    }

    /** What makes a pod a mirror of a static one, and how it is confined, is said when it is made. */
    private static void annotations(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        JsonNode now = pod.path("metadata").path("annotations");
        JsonNode before = old.path("metadata").path("annotations");
        if (now.equals(before)) {
            return;
        }
        for (Map.Entry<String, JsonNode> annotation : before.properties()) {
            String what = fixed(annotation.getKey());
            if (what != null && !annotation.getValue().equals(now.get(annotation.getKey()))) {
                errors.forbidden(ANNOTATIONS.key(annotation.getKey()), "may not remove or update " + what);
            }
        }
        for (String name : now.propertyNames()) {
            if (fixed(name) != null && !before.has(name)) {
                errors.forbidden(ANNOTATIONS.key(name), "may not add " + fixed(name));
            }
        }
    }

    private static String fixed(String annotation) {
        if (annotation.equals(PodAnnotationValidation.MIRROR)) {
            return "mirror pod annotation";
        }
        return annotation.startsWith(PodAnnotationValidation.APPARMOR) ? "AppArmor annotations" : null;
    }
}
