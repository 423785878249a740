package org.nakhoda.apiserver.admission.optional;

import java.util.List;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.security.authz.Authorizer;
import tools.jackson.databind.JsonNode;

/** Requires the permission to delete an object for changing its owners, and to update an owner's finalizers for blocking its deletion. */
public final class OwnerReferencesPermissionEnforcement implements AdmissionPlugin {
    private static final GroupResource PODS = GroupResource.core("pods");

    private final Catalogue catalogue;
    private final Authorizer authorizer;

    public OwnerReferencesPermissionEnforcement(Catalogue catalogue, Authorizer authorizer) {
        this.catalogue = catalogue;
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "OwnerReferencesPermissionEnforcement";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE)
                && request.wholeObject()
                && !(request.type().resource().equals(PODS)
                        && request.subresource().equals("status"));
    }

    @Override
    public void validate(AdmissionRequest request) {
        List<JsonNode> owners = owners(request.object());
        List<JsonNode> before = request.old() == null ? List.of() : owners(request.old());
        if (owners.equals(before)) {
            return;
        }
        if (request.old() != null && !may(request, "delete", request.type(), request.subresource(), request.name())) {
            throw forbidden(request, "cannot set an ownerRef on a resource you can't delete");
        }
        for (JsonNode owner : owners) {
            if (blocks(owner)
                    && before.stream()
                            .noneMatch(former ->
                                    blocks(former) && former.path("uid").equals(owner.path("uid")))) {
                String apiVersion = owner.path("apiVersion").asString("");
                int slash = apiVersion.indexOf('/');
                ResourceType type = catalogue
                        .byKind(
                                apiVersion.substring(0, Math.max(0, slash)),
                                apiVersion.substring(slash + 1),
                                owner.path("kind").asString(""))
                        .orElseThrow(
                                () -> forbidden(
                                        request,
                                        "cannot set blockOwnerDeletion, because the API does not serve the owner's apiVersion and kind"));
                if (!may(
                        request,
                        "update",
                        type,
                        "finalizers",
                        owner.path("name").asString(""))) {
                    throw forbidden(
                            request,
                            "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on");
                }
            }
        }
    }

    private static List<JsonNode> owners(JsonNode object) {
        return object.path("metadata").path("ownerReferences").valueStream().toList();
    }

    private static boolean blocks(JsonNode owner) {
        return JsonTreeAccessors.flag(owner, "blockOwnerDeletion");
    }

    private boolean may(AdmissionRequest request, String verb, ResourceType type, String subresource, String name) {
        return authorizer
                .authorize(new Authorizer.Attributes(
                        request.user(),
                        verb,
                        type.group(),
                        type.version(),
                        type.resource().resource(),
                        subresource,
                        type.namespaced() ? request.namespace() : "",
                        name,
                        true,
                        ""))
                .allowed();
    }

    private static ApiException forbidden(AdmissionRequest request, String why) {
        return ApiException.forbidden(request.type().resource(), request.name(), why);
    }
}
