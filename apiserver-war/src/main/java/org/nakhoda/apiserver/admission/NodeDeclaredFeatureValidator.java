package org.nakhoda.apiserver.admission;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.ValueValidation;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;

/** Rejects a resize that needs a feature which the pod's node does not list in {@code status.declaredFeatures}. */
public final class NodeDeclaredFeatureValidator implements AdmissionPlugin {
    private static final GroupResource PODS = GroupResource.core("pods");
    private static final GroupResource NODES = GroupResource.core("nodes");

    private final ClusterStore store;

    public NodeDeclaredFeatureValidator(ClusterStore store) {
        this.store = store;
    }

    @Override
    public String name() {
        return "NodeDeclaredFeatureValidator";
    }

    /** No other update can change a pod's resources. */
    @Override
    public boolean handles(AdmissionRequest request) {
        return request.operation() == Operation.UPDATE
                && request.subresource().equals("resize")
                && request.type().resource().equals(PODS);
    }

    @Override
    public void validate(AdmissionRequest request) {
        String name = JsonTreeAccessors.text(request.object(), "spec", "nodeName");
        List<String> missing =
                required(request.object().path("spec"), request.old().path("spec"));
        if (name.isEmpty() || missing.isEmpty()) {
            return;
        }
        StoredObject node = store.get(new ResourceKey(NODES, "", name))
                .orElseThrow(() -> ApiException.forbidden(PODS, request.name(), "node \"" + name + "\" not found"));
        Json.parse(node.json())
                .path("status")
                .path("declaredFeatures")
                .forEach(feature -> missing.remove(feature.asString("")));
        if (!missing.isEmpty()) {
            throw ApiException.forbidden(
                    PODS,
                    request.name(),
                    "pod update requires features " + String.join(", ", missing) + " which are not available on node \""
                            + name + "\"");
        }
    }

    private static List<String> required(JsonNode spec, JsonNode old) {
        List<String> features = new ArrayList<>();
        if (!ValueValidation.same(spec.path("resources"), old.path("resources"))) {
            features.add("InPlacePodLevelResourcesVerticalScaling");
        }
        for (int i = 0; i < old.path("initContainers").size(); i++) {
            JsonNode before = old.path("initContainers").get(i);
            if (!JsonTreeAccessors.text(before, "restartPolicy").equals("Always")
                    && !ValueValidation.same(
                            before.path("resources"),
                            spec.path("initContainers").path(i).path("resources"))) {
                features.add("InPlacePodVerticalScalingInitContainers");
                break;
            }
        }
        return features;
    }
}
