package org.nakhoda.apiserver.admission.optional;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Sets {@code imagePullPolicy: Always}, so that a pod needs its own credentials for an image that is already on its node. */
public final class AlwaysPullImages implements AdmissionPlugin {
    private static final GroupResource PODS = GroupResource.core("pods");
    private static final String ALWAYS = "Always";

    @Override
    public String name() {
        return "AlwaysPullImages";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE)
                && request.type().resource().equals(PODS)
                && request.subresource().isEmpty()
                && hasNewImage(request);
    }

    /** An existing pod's policy cannot be changed, so other updates must pass. */
    private static boolean hasNewImage(AdmissionRequest request) {
        return request.old() == null || !images(request.old()).containsAll(images(request.object()));
    }

    private static List<String> images(JsonNode pod) {
        return containers(pod).stream()
                .map(container -> container.path("image").asString(""))
                .toList();
    }

    private static List<ObjectNode> containers(JsonNode pod) {
        List<ObjectNode> containers = new ArrayList<>();
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            JsonTreeAccessors.objects(pod.path("spec"), list).forEach(containers::add);
        }
        return containers;
    }

    private static List<ObjectNode> imageVolumes(JsonNode pod) {
        return pod.path("spec")
                .path("volumes")
                .valueStream()
                .map(volume -> volume.path("image"))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
    }

    @Override
    public void mutate(AdmissionRequest request) {
        containers(request.object()).forEach(container -> container.put("imagePullPolicy", ALWAYS));
        imageVolumes(request.object()).forEach(volume -> volume.put("pullPolicy", ALWAYS));
    }

    @Override
    public void validate(AdmissionRequest request) {
        boolean changed = containers(request.object()).stream()
                        .anyMatch(container ->
                                !container.path("imagePullPolicy").asString("").equals(ALWAYS))
                || imageVolumes(request.object()).stream()
                        .anyMatch(volume ->
                                !volume.path("pullPolicy").asString("").equals(ALWAYS));
        if (changed) {
            throw ApiException.forbidden(
                    PODS, request.name(), "the pull policy of every container and image volume must be Always");
        }
    }
}
