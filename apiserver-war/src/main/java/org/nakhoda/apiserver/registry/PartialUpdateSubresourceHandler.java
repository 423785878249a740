package org.nakhoda.apiserver.registry;

import org.nakhoda.api.patch.Patch;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.node.ObjectNode;

/** A subresource that reads as the whole object, and whose update or patch changes only some of the object's fields. */
abstract class PartialUpdateSubresourceHandler {
    private final GetHandler get;

    PartialUpdateSubresourceHandler(GetHandler get) {
        this.get = get;
    }

    final ApiResponse handle(RequestContext call) {
        return switch (call.target().verb()) {
            case "get" -> get.handle(call);
            case "update" -> {
                ObjectNode body = RequestBodyDecoder.object(call);
                yield ObjectResponses.object(call, 200, write(call, current -> body));
            }
            case "patch" -> {
                Patch patch = PatchHandler.read(call, call.type());
                yield ObjectResponses.object(
                        call, 200, write(call, current -> PatchHandler.apply(call, patch, current, call.type())));
            }
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    /**
     * Stores the subresource's fields.
     *
     * @param submitted gives the whole object as the client wants it, from the current one
     * @return the stored object
     */
    abstract byte[] write(RequestContext call, UpdateOperation.Change submitted);
}
