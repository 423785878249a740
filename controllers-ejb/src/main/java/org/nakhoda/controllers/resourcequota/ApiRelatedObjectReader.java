package org.nakhoda.controllers.resourcequota;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.quota.RelatedObjects;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.client.write.UntypedObjectClient;
import tools.jackson.databind.JsonNode;

/** Reads related objects from the API, each at most once during one recount. Uses only lists, as the controller's role allows. */
final class ApiRelatedObjectReader implements RelatedObjects {
    private final UntypedObjectClient objects;
    private final Map<String, List<JsonNode>> read = new HashMap<>();

    ApiRelatedObjectReader(UntypedObjectClient objects) {
        this.objects = objects;
    }

    @Override
    public Optional<JsonNode> get(GroupResource resource, String namespace, String name) {
        // an owner reference can name anything, also what no field selector can express
        if (NameValidation.subdomain(name) != null) {
            return Optional.empty();
        }
        return items(path(resource, namespace) + "?fieldSelector=metadata.name%3D" + name).stream()
                .findFirst();
    }

    @Override
    public List<JsonNode> list(GroupResource resource, String namespace) {
        return items(path(resource, namespace));
    }

    private List<JsonNode> items(String path) {
        return read.computeIfAbsent(path, absent -> objects.get(path)
                .map(list -> list.path("items").valueStream().toList())
                .orElse(List.of()));
    }

    private static String path(GroupResource resource, String namespace) {
        return (resource.group().isEmpty() ? "/api" : "/apis/" + resource.group()) + "/v1/"
                + (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/") + resource.resource();
    }
}
