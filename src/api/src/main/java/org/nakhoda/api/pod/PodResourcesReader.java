package org.nakhoda.api.pod;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.pod.EffectivePodResources.InitContainer;
import org.nakhoda.api.quantity.ResourceList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads what a pod states about resources from its JSON. */
final class PodResourcesReader {
    private PodResourcesReader() {}

    static EffectivePodResources resources(JsonNode spec, JsonNode status) {
        List<ResizableRequirements> containers = new ArrayList<>();
        for (ObjectNode container : JsonTreeAccessors.objects(spec, "containers")) {
            containers.add(ofContainer(container, status.path("containerStatuses")));
        }
        List<InitContainer> initContainers = new ArrayList<>();
        for (ObjectNode container : JsonTreeAccessors.objects(spec, "initContainers")) {
            initContainers.add(new InitContainer(
                    JsonTreeAccessors.text(container, "restartPolicy").equals("Always"),
                    ofContainer(container, status.path("initContainerStatuses"))));
        }
        return new EffectivePodResources(
                containers,
                initContainers,
                spec.path("resources").isObject() ? Optional.of(resizable(spec, status)) : Optional.empty(),
                ResourceList.of(spec.path("overhead")),
                resizeRefused(status));
    }

    private static ResizableRequirements ofContainer(ObjectNode container, JsonNode statuses) {
        String name = JsonTreeAccessors.text(container, "name");
        for (JsonNode status : statuses) {
            if (JsonTreeAccessors.text(status, "name").equals(name)) {
                return resizable(container, status);
            }
        }
        return ResizableRequirements.fixed(Requirements.of(container.path("resources")));
    }

    /** A container and its status, and a pod's specification and its status, name these things alike. */
    private static ResizableRequirements resizable(JsonNode spec, JsonNode status) {
        JsonNode applied = status.path("resources");
        return new ResizableRequirements(
                Requirements.of(spec.path("resources")),
                applied.isObject() ? Optional.of(Requirements.of(applied)) : Optional.empty(),
                ResourceList.of(status.path("allocatedResources")));
    }

    private static boolean resizeRefused(JsonNode status) {
        for (JsonNode condition : status.path("conditions")) {
            if (JsonTreeAccessors.text(condition, "type").equals("PodResizePending")) {
                return JsonTreeAccessors.text(condition, "reason").equals("Infeasible");
            }
        }
        return false;
    }
}
