package org.nakhoda.apiserver.registry;

import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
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
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code componentstatuses}: whether the parts of the cluster's masters are well. The scheduler and the controllers run in
 * the one that leads, and the store takes the place that clients know as etcd.
 */
public final class ComponentStatusHandler implements SubresourceHandler {
    private static final List<String> COMPONENTS = List.of("controller-manager", "etcd-0", "scheduler");

    private final ClusterStore store;

    public ComponentStatusHandler(ClusterStore store) {
        this.store = store;
    }

    @Override
    public boolean handles(ResourceType type, String subresource) {
        return type.group().isEmpty() && type.kind().equals("ComponentStatus") && subresource.isEmpty();
    }

    @Override
    public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type) {
        RequestContext call = RequestContext.of(request, target, type);
        return switch (target.verb()) {
            case "get" -> {
                if (!COMPONENTS.contains(target.name())) {
                    throw ApiException.notFound(call.resource(), target.name());
                }
                yield ObjectResponses.object(call, 200, encoded(type, status(target.name())));
            }
            case "list" -> list(call);
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    private ApiResponse list(RequestContext call) {
        RequestSelectors selection =
                RequestSelectors.of(call.request(), call.type()).named(call.name());
        List<byte[]> statuses = COMPONENTS.stream()
                .map(this::status)
                .filter(status -> selection.matches(status, call.type()))
                .map(status -> encoded(call.type(), status))
                .toList();
        NegotiatedRepresentation accepted = NegotiatedRepresentation.negotiate(call.request(), call.type());
        return ObjectResponses.list(call, accepted, TableListMetadata.complete(store.revision()), statuses);
    }

    private static byte[] encoded(ResourceType type, ObjectNode status) {
        return CanonicalEncoder.encode(type, status).json();
    }

    private ObjectNode status(String component) {
        boolean well = component.equals("etcd-0")
                || store.epoch().isPresent()
                || store.masters().flatMap(MasterAdministration::leader).isPresent();
        ObjectNode status = Json.object();
        status.putObject("metadata").put("name", component);
        ObjectNode condition = status.putArray("conditions")
                .addObject()
                .put("type", "Healthy")
                .put("status", well ? "True" : "False")
                .put("message", well ? "ok" : "");
        if (!well) {
            condition.put("error", "no leader is elected");
        }
        return status;
    }
}
