package org.nakhoda.apiserver.registry;

import java.time.Clock;
import org.nakhoda.api.certificates.CertificateSigningRequestStrategy;
import org.nakhoda.api.patch.Patch;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.node.ObjectNode;

/** {@code certificatesigningrequests/approval}: takes the conditions, and what clients say in metadata, from the body. */
final class CsrApprovalHandler {
    private final GetHandler get;
    private final UpdateOperation update;
    private final Clock clock;

    CsrApprovalHandler(GetHandler get, UpdateOperation update, Clock clock) {
        this.get = get;
        this.update = update;
        this.clock = clock;
    }

    ApiResponse handle(RequestContext call) {
        return switch (call.target().verb()) {
            case "get" -> get.handle(call);
            case "update" -> {
                ObjectNode body = RequestBodyDecoder.object(call);
                yield written(call, current -> with(call, current, body));
            }
            case "patch" -> {
                Patch patch = PatchHandler.read(call, call.type());
                yield written(
                        call, current -> with(call, current, PatchHandler.apply(call, patch, current, call.type())));
            }
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    private ApiResponse written(RequestContext call, UpdateOperation.Change change) {
        return ObjectResponses.object(call, 200, update.update(call, Part.SERVER, change));
    }

    private ObjectNode with(RequestContext call, ObjectNode current, ObjectNode wanted) {
        CertificateSigningRequestStrategy strategy =
                (CertificateSigningRequestStrategy) call.type().strategy();
        ObjectNode request = strategy.approved(wanted, current, clock.instant());
        ServerSetMetadata.takePrecondition(call, request, wanted, current);
        ServerSetMetadata.describe(request, wanted);
        ValidationErrors.check(call.type(), call.name(), errors -> {
            strategy.validateApproval(request, current, errors);
            MetadataValidation.description(request, errors);
        });
        return request;
    }
}
