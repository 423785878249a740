package org.nakhoda.apiserver.admission.optional;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import tools.jackson.databind.node.ObjectNode;

/** Lets a pod that requests an extended resource, such as a GPU, tolerate the taint of the same name. */
public final class ExtendedResourceToleration implements AdmissionPlugin {
    private static final GroupResource PODS = GroupResource.core("pods");

    @Override
    public String name() {
        return "ExtendedResourceToleration";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE)
                && request.type().resource().equals(PODS)
                && request.subresource().isEmpty();
    }

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode spec = JsonTreeAccessors.child(request.object(), "spec");
        Set<String> resources = new TreeSet<>();
        for (String list : List.of("initContainers", "containers")) {
            spec.path(list)
                    .forEach(container -> resources.addAll(
                            container.path("resources").path("requests").propertyNames()));
        }
        resources.removeIf(name -> !name.contains("/") || name.contains("kubernetes.io/"));
        for (String resource : resources) {
            ObjectNode toleration =
                    Json.object().put("key", resource).put("operator", "Exists").put("effect", "NoSchedule");
            if (spec.path("tolerations").valueStream().noneMatch(toleration::equals)) {
                JsonTreeAccessors.list(spec, "tolerations").add(toleration);
            }
        }
    }
}
