package org.nakhoda.apiserver.registry;

import java.util.function.Function;
import java.util.function.Supplier;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/** A write that changes what is there and makes what is not: applying, and replacing objects of a few kinds. */
final class UpsertOperation {
    /** What is written while others create and delete it may have to be made this often. */
    private static final int ATTEMPTS = 4;

    private final ClusterStore store;
    private final CreateHandler create;
    private final Authorizer authorizer;

    UpsertOperation(ClusterStore store, CreateHandler create, Authorizer authorizer) {
        this.store = store;
        this.create = create;
        this.authorizer = authorizer;
    }

    /** @param first the object to make, of what the client sent; asked only if the client may make one */
    ApiResponse handle(RequestContext call, Supplier<ApiResponse> change, Function<RequestContext, ObjectNode> first) {
        for (int i = 1; ; i++) {
            try {
                if (store.get(call.key()).isPresent()) {
                    return change.get();
                }
                return ObjectResponses.object(call, 201, create(call, first));
            } catch (ApiException e) {
                if (i == ATTEMPTS || e.reason() != Reason.NOT_FOUND && e.reason() != Reason.ALREADY_EXISTS) {
                    throw e;
                }
            }
        }
    }

    private byte[] create(RequestContext call, Function<RequestContext, ObjectNode> first) {
        RequestInfo target = call.target();
        ForbiddenMessage.unlessAllowed(
                authorizer,
                new RequestInfo(
                                "create",
                                target.group(),
                                target.version(),
                                target.resource(),
                                "",
                                target.namespace(),
                                target.name(),
                                target.rest())
                        .attributes(call.user(), ""));
        ObjectNode object = first.apply(call);
        ServerSetMetadata.named(object, call);
        String uid = ServerSetMetadata.text(object, "uid");
        if (!uid.isEmpty()) {
            throw ApiException.conflict(
                    call.resource(),
                    call.name(),
                    "uid mismatch: the provided object specified uid " + uid + ", and no existing object was found");
        }
        return create.create(call, object);
    }
}
