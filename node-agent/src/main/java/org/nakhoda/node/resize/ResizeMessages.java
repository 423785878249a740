package org.nakhoda.node.resize;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.pod.Requirements;
import tools.jackson.databind.node.ObjectNode;

/** The messages of a resize's events. They end in the amounts as JSON, in the form that tools read from the kubelet's. */
final class ResizeMessages {
    private ResizeMessages() {}

    static String of(String step, Pod pod, Optional<String> fault) {
        ObjectNode sizes = Json.object();
        add(sizes, "initContainers", pod.getSpec().getInitContainers());
        add(sizes, "containers", pod.getSpec().getContainers());
        if (pod.getSpec().getResources() != null) {
            sizes.set("resources", amounts(PodResourceSizes.own(pod)));
        }
        sizes.put(
                "generation",
                Optional.ofNullable(pod.getMetadata().getGeneration()).orElse(0L));
        fault.ifPresent(text -> sizes.put("error", text));
        return "Pod resize " + step + ": " + sizes;
    }

    private static void add(ObjectNode sizes, String list, List<Container> containers) {
        for (Container container : containers) {
            sizes.withArrayProperty(list)
                    .addObject()
                    .put("name", container.getName())
                    .set("resources", amounts(PodResourceSizes.of(container)));
        }
    }

    private static ObjectNode amounts(ResourceRequirements size) {
        Requirements amounts = PodResourceSizes.amounts(size);
        ObjectNode both = Json.object();
        if (!amounts.limits().isEmpty()) {
            both.set("limits", amounts.limits().toJson());
        }
        if (!amounts.requests().isEmpty()) {
            both.set("requests", amounts.requests().toJson());
        }
        return both;
    }
}
