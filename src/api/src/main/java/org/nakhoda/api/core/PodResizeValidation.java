package org.nakhoda.api.core;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the {@code resize} subresource may change in a pod: the CPU time and memory of its containers and its own, as
 * long as the pod's class of service stays and nothing that was asked for is taken away.
 */
public final class PodResizeValidation {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final Set<String> RESIZABLE = Set.of("cpu", "memory");

    private PodResizeValidation() {}

    /** @param old the pod as it is; both pods are completed by defaulting */
    public static void validate(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        JsonNode spec = pod.path("spec");
        JsonNode before = old.path("spec");
        if (old.path("metadata").path("annotations").has("kubernetes.io/config.mirror")) {
            errors.forbidden(FieldPath.ROOT.child("metadata"), "static pods cannot be resized");
        }
        QosClass qosClass = EffectivePodResources.ofSpec(spec).qosClass();
        if (qosClass != EffectivePodResources.ofSpec(before).qosClass()) {
            errors.invalid(SPEC, qosClass.text(), "Pod QOS Class may not change as a result of resizing");
        }
        ObjectNode rest = ((ObjectNode) spec).deepCopy();
        for (String list : List.of("containers", "initContainers")) {
            JsonNode containers = rest.path(list);
            if (containers.size() != before.path(list).size()) {
                errors.forbidden(SPEC.child(list), list + " may not be added or removed on resize");
                return;
            }
            for (int i = 0; i < containers.size(); i++) {
                if (!containers
                        .get(i)
                        .path("name")
                        .equals(before.path(list).path(i).path("name"))) {
                    errors.forbidden(
                            SPEC.child(list).index(i).child("name"),
                            list + " may not be renamed or reordered on resize");
                }
            }
            for (int i = 0; i < containers.size(); i++) {

                if (containers.get(i) instanceof ObjectNode container
                        && before.path(list).get(i) instanceof ObjectNode was) {
                    if (list.equals("initContainers") && wouldRunAgain(container, was)) {
                        errors.forbidden(
                                SPEC.child(list).index(i),
                                "non-sidecar init containers with a resize policy of RestartContainer cannot be resized");
                    }
                    resources(container, was, SPEC.child(list).index(i).child("resources"), errors);
                }
            }
        }

        resources(rest, (ObjectNode) before, SPEC.child("resources"), errors);
        if (!ValueValidation.same(rest, before)) {
            errors.forbidden(SPEC, "only cpu and memory resources are mutable");
        }
    }

    private static boolean wouldRunAgain(ObjectNode initContainer, ObjectNode was) {
        return !JsonTreeAccessors.text(initContainer, "restartPolicy").equals("Always")
                && !ValueValidation.same(initContainer.path("resources"), was.path("resources"))
                && initContainer.path("resizePolicy").valueStream().anyMatch(policy -> JsonTreeAccessors.text(
                                policy, "restartPolicy")
                        .equals("RestartContainer"));
    }

    /** Takes the resources of a container or a pod, which may differ, back, so that what is left can be compared. */
    private static void resources(ObjectNode owner, ObjectNode was, FieldPath path, FieldErrors errors) {
        for (String amounts : List.of("limits", "requests")) {
            JsonNode before = was.path("resources").path(amounts);
            JsonNode now = owner.path("resources").path(amounts);
            for (Map.Entry<String, JsonNode> amount : before.properties()) {
                if (RESIZABLE.contains(amount.getKey()) && !now.has(amount.getKey())) {
                    errors.forbidden(path.child(amounts), "resource " + amounts + " cannot be removed");
                }
            }
            for (Map.Entry<String, JsonNode> amount : now.properties()) {
                if (!RESIZABLE.contains(amount.getKey()) && !amount.getValue().equals(before.get(amount.getKey()))) {
                    errors.forbidden(SPEC, "only cpu and memory resources are mutable");
                }
            }
            if (!before.isMissingNode() && before.size() > now.size() && !now.isMissingNode()) {
                before.propertyNames().stream()
                        .filter(name -> !RESIZABLE.contains(name) && !now.has(name))
                        .findFirst()
                        .ifPresent(name -> errors.forbidden(SPEC, "only cpu and memory resources are mutable"));
            }
        }
        if (!ValueValidation.same(
                owner.path("resources").path("claims"), was.path("resources").path("claims"))) {
            errors.forbidden(SPEC, "only cpu and memory resources are mutable");
        }
        JsonTreeAccessors.carry(was, owner, "resources");
    }
}
