package org.nakhoda.apiserver.registry;

import java.util.List;
import java.util.function.Consumer;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.table.TableListMetadata;
import org.nakhoda.apiserver.ha.masters.MasterJoinHandler;
import org.nakhoda.apiserver.ha.masters.MembershipErrorMapper;
import org.nakhoda.apiserver.registry.watch.RequestSelectors;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.apiserver.request.representation.NegotiatedRepresentation;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/** {@code masters}: seen as they are at the moment of asking; taken out by a deletion, made to lead by {@code transfer}. */
public final class MasterResourceHandler implements SubresourceHandler {

    private final ClusterStore store;
    private final Consumer<String> removed;

    /** @param removed called with the name of a master that was removed, to revoke its certificates */
    public MasterResourceHandler(ClusterStore store, Consumer<String> removed) {
        this.removed = removed;
        this.store = store;
    }

    @Override
    public boolean handles(ResourceType type, String subresource) {
        return type.resource().equals(MasterKind.RESOURCE)
                && (subresource.isEmpty() || subresource.equals(MasterKind.TRANSFER));
    }

    @Override
    public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type) {
        RequestContext call = RequestContext.of(request, target, type);
        String what = target.verb() + (target.subresource().isEmpty() ? "" : "/" + target.subresource());
        return switch (what) {
            case "get" -> ObjectResponses.object(call, 200, encoded(type, object(status(call))));
            case "list" -> list(call);
            case "delete" ->
                change(call, 200, DeleteOptions.of(call).dryRun(), masters -> remove(masters, call.name()));
            case "create/" + MasterKind.TRANSFER ->
                change(call, 201, call.options().dryRun(), masters -> masters.transfer(call.name()));
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    /** A removal that fails may have taken effect all the same. */
    private void remove(MasterAdministration masters, String name) throws MastersException {
        try {
            masters.remove(name);
        } finally {
            if (!masters.isMember(name)) {
                removed.accept(name);
            }
        }
    }

    private List<MasterStatus> statuses() {
        return store.masters().map(MasterAdministration::status).orElse(List.of());
    }

    /**
     * @throws ApiException NOT_FOUND
     */
    private MasterStatus status(RequestContext call) {
        return statuses().stream()
                .filter(status -> status.member().name().equals(call.name()))
                .findFirst()
                .orElseThrow(() -> ApiException.notFound(call.resource(), call.name()));
    }

    private ApiResponse list(RequestContext call) {
        RequestSelectors selection =
                RequestSelectors.of(call.request(), call.type()).named(call.name());
        List<byte[]> objects = statuses().stream()
                .map(MasterResourceHandler::object)
                .filter(master -> selection.matches(master, call.type()))
                .map(master -> encoded(call.type(), master))
                .toList();
        NegotiatedRepresentation accepted = NegotiatedRepresentation.negotiate(call.request(), call.type());
        return ObjectResponses.list(call, accepted, TableListMetadata.complete(store.revision()), objects);
    }

    /** What is asked of the masters. */
    private interface Change {
        void of(MasterAdministration masters) throws MastersException;
    }

    private ApiResponse change(RequestContext call, int success, boolean dryRun, Change change) {
        MasterAdministration masters = store.masters().orElseThrow(MembershipErrorMapper::none);
        if (call.name().isEmpty()) {
            throw ApiErrors.methodNotAllowed();
        }
        status(call);
        if (!dryRun) {
            try {
                change.of(masters);
            } catch (MastersException e) {
                throw MembershipErrorMapper.of(e, call.name());
            }
        }
        return ObjectResponses.success(call, success, "");
    }

    private static byte[] encoded(ResourceType type, ObjectNode master) {
        return CanonicalEncoder.encode(type, master).json();
    }

    private static ObjectNode object(MasterStatus master) {
        ObjectNode object = Json.object();
        object.putObject("metadata").put("name", master.member().name());
        MasterJoinHandler.addresses(object.putObject("spec"), master.member());
        ObjectNode status = object.putObject("status")
                .put("role", role(master.role()))
                .put("primary", master.primary())
                .put("synchronous", master.synchronous())
                .put("epoch", master.epoch())
                .put("featureLevel", master.featureLevel());
        master.lagBytes().ifPresent(bytes -> status.put("lagBytes", bytes));
        master.lastContact().ifPresent(ago -> status.put("lastContactSeconds", ago.toMillis() / 1000.0));
        master.trouble().ifPresent(words -> status.put("trouble", words));
        return object;
    }

    private static String role(MasterStatus.Role role) {
        return switch (role) {
            case LEADER -> "Leader";
            case FOLLOWER -> "Follower";
            case LEARNER -> "Learner";
            case ALONE -> "Alone";
        };
    }
}
