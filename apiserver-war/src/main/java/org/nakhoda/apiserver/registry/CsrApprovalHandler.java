package org.nakhoda.apiserver.registry;

import java.time.Clock;
import org.nakhoda.api.certificates.CertificateSigningRequestStrategy;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import tools.jackson.databind.node.ObjectNode;

/** {@code certificatesigningrequests/approval}: takes the conditions, and what clients say in metadata, from the body. */
final class CsrApprovalHandler extends PartialUpdateSubresourceHandler {
    private final UpdateOperation update;
    private final Clock clock;

    CsrApprovalHandler(GetHandler get, UpdateOperation update, Clock clock) {
        super(get);
        this.update = update;
        this.clock = clock;
    }

    @Override
    byte[] write(RequestContext call, UpdateOperation.Change submitted) {
        return update.update(call, Part.SERVER, current -> with(call, current, submitted.apply(current)));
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
