package org.nakhoda.apiserver.admission.optional;

import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import tools.jackson.databind.JsonNode;

/** Allows required anti-affinity only between nodes, so that one pod cannot keep others out of a whole zone. */
public final class LimitPodHardAntiAffinityTopology implements AdmissionPlugin {
    private static final GroupResource PODS = GroupResource.core("pods");
    private static final String HOSTNAME = "kubernetes.io/hostname";

    @Override
    public String name() {
        return "LimitPodHardAntiAffinityTopology";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE)
                && request.type().resource().equals(PODS)
                && request.subresource().isEmpty();
    }

    @Override
    public void validate(AdmissionRequest request) {
        for (JsonNode term :
                request.object().at("/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution")) {
            String key = term.path("topologyKey").asString("");
            if (!key.equals(HOSTNAME)) {
                throw ApiException.forbidden(
                        PODS,
                        request.name(),
                        "affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey " + key + " but only key "
                                + HOSTNAME + " is allowed");
            }
        }
    }
}
