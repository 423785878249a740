package org.nakhoda.apiserver.registry;

import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code namespaces/finalize}: takes {@code spec.finalizers}, and what clients say in metadata, from the body. */
final class NamespaceFinalizeHandler {
    private final UpdateOperation update;

    NamespaceFinalizeHandler(UpdateOperation update) {
        this.update = update;
    }

    ApiResponse handle(RequestContext call) {
        if (!call.target().verb().equals("update")) {
            throw ApiErrors.methodNotAllowed();
        }
        ObjectNode body = RequestBodyDecoder.object(call);
        byte[] written = update.update(call, Part.SERVER, current -> {
            ObjectNode object = current.deepCopy();
            ServerSetMetadata.takePrecondition(call, object, body, current);
            ServerSetMetadata.describe(object, body);
            ValidationErrors.check(call.type(), call.name(), errors -> MetadataValidation.description(object, errors));
            JsonNode finalizers = body.path("spec").path("finalizers");
            ValidationErrors.check(
                    call.type(),
                    call.name(),
                    errors -> MetadataValidation.namespaceFinalizers(
                            finalizers, FieldPath.of("spec").child("finalizers")::index, errors));
            ObjectNode spec = object.withObject("/spec");
            if (finalizers.isEmpty()) {
                spec.remove("finalizers");
            } else {
                spec.set("finalizers", finalizers);
            }
            return object;
        });
        return ObjectResponses.object(call, 200, written);
    }
}
