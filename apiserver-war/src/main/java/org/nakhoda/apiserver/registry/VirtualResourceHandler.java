package org.nakhoda.apiserver.registry;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.table.TableListMetadata;
import org.nakhoda.apiserver.registry.watch.RequestSelectors;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.apiserver.request.representation.NegotiatedRepresentation;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/** The resources of a group whose objects are made when somebody asks, and stored nowhere: got by name, and listed. */
public final class VirtualResourceHandler implements SubresourceHandler {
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
    public VirtualResourceHandler(String group, ClusterStore store, Source source) {
        this.group = group;
        this.store = store;
        this.source = source;
    }

    @Override
    public boolean handles(ResourceType type, String subresource) {
        return type.group().equals(group) && subresource.isEmpty();
    }

    @Override
    public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type) {
        RequestContext call = RequestContext.of(request, target, type);
        return switch (target.verb()) {
            case "get" -> get(call);
            case "list" -> list(call);
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    private ApiResponse get(RequestContext call) {
        if (call.type().namespaced() && call.namespace().isEmpty()) {
            throw ApiErrors.noSuchPath();
        }
        ObjectNode object = source.get(call.type(), call.namespace(), call.name())
                .orElseThrow(() -> ApiException.notFound(call.resource(), call.name()));
        return ObjectResponses.object(call, 200, encoded(call.type(), object));
    }

    private ApiResponse list(RequestContext call) {
        RequestSelectors selection =
                RequestSelectors.of(call.request(), call.type()).named(call.name());
        NegotiatedRepresentation accepted = NegotiatedRepresentation.negotiate(call.request(), call.type());
        List<byte[]> objects = source.list(call.type(), call.namespace()).stream()
                .filter(object -> selection.matches(object, call.type()))
                .map(object -> encoded(call.type(), object))
                .toList();
        return ObjectResponses.list(call, accepted, TableListMetadata.complete(store.revision()), objects);
    }

    private static byte[] encoded(ResourceType type, ObjectNode object) {
        return CanonicalEncoder.encode(type, object).json();
    }
}
