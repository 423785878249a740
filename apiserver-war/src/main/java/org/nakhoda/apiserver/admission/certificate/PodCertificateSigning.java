package org.nakhoda.apiserver.admission.certificate;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.certificates.PodCertificateRequestKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.ValueValidation;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.security.authz.Authorizer;
import tools.jackson.databind.JsonNode;

/**
 * The checks of a PodCertificateRequest's status that need the caller or the time: the verb {@code sign} on the signer, and a certificate
 * that starts now. Kubernetes makes them during validation, so they fail with 422.
 */
public final class PodCertificateSigning implements AdmissionPlugin {
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    private final SignerPermissions permissions;
    private final Clock clock;

    public PodCertificateSigning(Authorizer authorizer, Clock clock) {
        this.permissions = new SignerPermissions(authorizer);
        this.clock = clock;
    }

    @Override
    public String name() {
        return "PodCertificateSigning";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.subresource().equals("status")
                && request.type().resource().equals(PodCertificateRequestKind.RESOURCE);
    }

    @Override
    public void validate(AdmissionRequest request) {
        JsonNode status = request.object().path("status");
        if (ValueValidation.same(status, request.old().path("status"))) {
            return;
        }
        FieldErrors errors = new FieldErrors();
        String signer = JsonTreeAccessors.text(request.old(), "spec", "signerName");
        if (!permissions.allows(request.user(), "sign", signer)) {
            errors.forbidden(
                    "spec.signerName",
                    "user \"" + request.user().name() + "\" is not permitted to sign for signer \"" + signer + "\"");
        }
        Instant notBefore = ColumnFactories.instant(JsonTreeAccessors.text(status, "notBefore"));
        if (notBefore != null
                && Duration.between(notBefore, clock.instant()).abs().compareTo(MAX_CLOCK_SKEW) >= 0) {
            errors.invalid(
                    "status.notBefore", status.path("notBefore"), "must be within 5 minutes of the API server's time");
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(request.type().group(), request.type().kind(), request.name(), errors.causes());
        }
    }
}
