package org.nakhoda.apiserver.registry;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.table.ListPosition;
import org.nakhoda.apiserver.representation.Encoding;
import org.nakhoda.apiserver.representation.Representation;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Refusals;
import org.nakhoda.apiserver.request.RequestTarget;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.watch.Selection;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/** The resources of a group whose objects are made when somebody asks, and stored nowhere: got by name, and listed. */
public final class ObjectsOnDemand implements SubresourceHandler {
    private final String group;
    private final ClusterStore store;
    private final Source source;

    /** Makes the objects. */
    public interface Source {
        /** @param namespace empty for a kind that has none */
        Optional<ObjectNode> get(ResourceType type, String namespace, String name);

        /** @param namespace empty for all */
        List<ObjectNode> list(ResourceType type, String namespace);
    }

    /** @param store tells the revision of lists */
    public ObjectsOnDemand(String group, ClusterStore store, Source source) {
        this.group = group;
        this.store = store;
        this.source = source;
    }

    @Override
    public boolean handles(ResourceType type, String subresource) {
        return type.group().equals(group) && subresource.isEmpty();
    }

    @Override
    public ApiResponse handle(ApiRequest request, RequestTarget target, ResourceType type) {
        Call call = Call.of(request, target, type);
        return switch (target.verb()) {
            case "get" -> get(call);
            case "list" -> list(call);
            default -> throw Refusals.methodNotAllowed();
        };
    }

    private ApiResponse get(Call call) {
        if (call.type().namespaced() && call.namespace().isEmpty()) {
            throw Refusals.noSuchPath();
        }
        ObjectNode object = source.get(call.type(), call.namespace(), call.name())
                .orElseThrow(() -> ApiException.notFound(call.resource(), call.name()));
        return Responses.object(call, 200, encoded(call.type(), object));
    }

    private ApiResponse list(Call call) {
        Selection selection = Selection.of(call.request(), call.type()).named(call.name());
        Representation accepted = Representation.negotiate(call.request(), call.type());
        List<byte[]> objects = source.list(call.type(), call.namespace()).stream()
                .filter(object -> selection.matches(object, call.type()))
                .map(object -> encoded(call.type(), object))
                .toList();
        return Responses.list(call, accepted, ListPosition.complete(store.revision()), objects);
    }

    private static byte[] encoded(ResourceType type, ObjectNode object) {
        return Encoding.encode(type, object).json();
    }
}
