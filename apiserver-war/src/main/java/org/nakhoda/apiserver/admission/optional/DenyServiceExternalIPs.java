package org.nakhoda.apiserver.admission.optional;

import java.util.List;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import tools.jackson.databind.JsonNode;

/** Rejects new {@code externalIPs}, with which a Service can intercept traffic to any address (CVE-2020-8554). */
public final class DenyServiceExternalIPs implements AdmissionPlugin {
    private static final GroupResource SERVICES = GroupResource.core("services");

    @Override
    public String name() {
        return "DenyServiceExternalIPs";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE)
                && request.type().resource().equals(SERVICES)
                && request.subresource().isEmpty();
    }

    @Override
    public void validate(AdmissionRequest request) {
        List<JsonNode> before = request.old() == null ? List.of() : addresses(request.old());
        if (!before.containsAll(addresses(request.object()))) {
            throw ApiException.forbidden(
                    SERVICES, request.name(), "Use of external IPs is denied by admission control");
        }
    }

    private static List<JsonNode> addresses(JsonNode service) {
        return service.path("spec").path("externalIPs").valueStream().toList();
    }
}
