package org.nakhoda.apiserver.registry;

import java.util.List;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.StatusCause;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.node.ObjectNode;

/** {@code PUT}: an object, or its status, becomes what is sent. Objects of a few kinds are made if they are not there. */
final class PutHandler {
    private final UpsertOperation upsert;
    private final UpdateOperation update;

    PutHandler(UpsertOperation upsert, UpdateOperation update) {
        this.upsert = upsert;
        this.update = update;
    }

    ApiResponse handle(RequestContext call, Part part) {
        ObjectNode object = RequestBodyDecoder.object(call);
        return call.type().createdByUpdate() && part == Part.MAIN
                ? upsert.handle(call, () -> replace(call, part, object), c -> first(object))
                : replace(call, part, object);
    }

    private ApiResponse replace(RequestContext call, Part part, ObjectNode object) {
        byte[] written = update.update(call, part, current -> {
            if (call.type().updateNeedsRevision()) {
                ServerSetMetadata.named(object, call);
                requireRevision(call, object);
            }
            return object.deepCopy();
        });
        return ObjectResponses.object(call, 200, written);
    }

    private static ObjectNode first(ObjectNode sent) {
        ObjectNode object = sent.deepCopy();
        ServerSetMetadata.of(object).remove("resourceVersion");
        return object;
    }

    /** Kubernetes puts the plural, not the kind, in this message. */
    private static void requireRevision(RequestContext call, ObjectNode object) {
        String revision = ServerSetMetadata.text(object, "resourceVersion");
        if (revision.isEmpty() || revision.equals("0")) {
            throw ApiException.invalid(
                    call.type().group(),
                    call.resource().resource(),
                    call.name(),
                    List.of(new StatusCause(
                            "FieldValueInvalid",
                            "Invalid value: 0: must be specified for an update",
                            "metadata.resourceVersion")));
        }
    }
}
