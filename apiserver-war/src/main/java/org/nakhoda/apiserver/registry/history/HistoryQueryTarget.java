package org.nakhoda.apiserver.registry.history;

import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;

/**
 * What a question to the history is about: the parameters {@code group}, {@code resource}, {@code namespace} and {@code name}.
 *
 * @param type empty if no resource is named, or one that is not served any more
 * @param key as it is stored; a part that is not named is empty
 */
record HistoryQueryTarget(Optional<ResourceType> type, ResourceKey key) {
    /** @throws ApiException BAD_REQUEST */
    static HistoryQueryTarget of(ApiRequest request, Catalogue catalogue) {
        GroupResource resource = new GroupResource(part(request, "group"), part(request, "resource"));
        String namespace = part(request, "namespace");
        String name = part(request, "name");
        if (resource.resource().isEmpty()
                && !(name.isEmpty() && resource.group().isEmpty())) {
            throw ApiException.badRequest("resource is required with group or name: a plural such as deployments");
        }
        Optional<ResourceType> type = served(resource, catalogue);
        if (type.isEmpty()) {
            return new HistoryQueryTarget(type, new ResourceKey(resource, namespace, name));
        }
        if (type.get().namespaced() && namespace.isEmpty() && !name.isEmpty()) {
            throw ApiException.badRequest("namespace is required with name, because " + resource + " are namespaced");
        }
        return new HistoryQueryTarget(
                type, new ResourceKey(type.get().storageResource(), type.get().namespaced() ? namespace : "", name));
    }

    /** In its preferred version. */
    static Optional<ResourceType> served(GroupResource resource, Catalogue catalogue) {
        return catalogue.all().stream()
                .filter(type -> type.resource().equals(resource))
                .findFirst();
    }

    private static String part(ApiRequest request, String parameter) {
        String text = request.parameter(parameter).orElse("");
        if (text.indexOf('\0') >= 0) {
            throw ApiException.badRequest(parameter + " must not contain a NUL character");
        }
        return text;
    }

    boolean isOneObject() {
        return !key.name().isEmpty();
    }

    /** Whether a resource is named that is not served: it may have been, or it is a slip. */
    boolean isUnknown() {
        return type.isEmpty() && !key.resource().resource().isEmpty();
    }

    ApiException unknown() {
        return ApiException.of(
                Reason.NOT_FOUND,
                "neither the server nor its history has a resource \""
                        + key.resource().resource() + "\" in the group \""
                        + key.resource().group() + "\": kubectl api-resources lists the plurals and their groups");
    }
}
