package org.nakhoda.apiserver.admission.policy;

import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.cel.PolicyActivation;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.admission.AdmissionAttributes;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;

/**
 * A request as the expressions of those see it that matched it in one version.
 *
 * @param seen the version
 */
public record PolicyInput(ResourceType seen, PolicyActivation.Objects objects) {
    private static final GroupResource NAMESPACES = GroupResource.core("namespaces");

    /** @param namespace the namespace's object; null for none */
    public static PolicyInput of(
            AdmissionRequest request, ResourceType seen, JsonNode namespace, Authorizer authorizer) {
        PolicyActivation.Objects objects = new PolicyActivation.Objects(
                        AdmissionAttributes.seen(request, request.object(), seen),
                        AdmissionAttributes.seen(request, request.old(), seen),
                        AdmissionAttributes.of(request, seen),
                        namespace)
                .authorizing(
                        new CelAuthorizerAdapter(authorizer, request.user()),
                        seen.group(),
                        seen.resource().resource(),
                        request.subresource(),
                        request.namespace(),
                        request.name());
        return new PolicyInput(seen, objects);
    }

    /** The namespace of the request's object; null for objects of the cluster. */
    static JsonNode namespace(AdmissionRequest request, ClusterStore store) {
        if (!request.type().namespaced()) {
            return null;
        }
        return store.get(new ResourceKey(NAMESPACES, "", request.namespace()))
                .map(namespace -> Json.parse(namespace.json()))
                .orElse(null);
    }
}
