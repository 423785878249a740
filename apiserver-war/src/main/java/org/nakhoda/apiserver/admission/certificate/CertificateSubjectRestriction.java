package org.nakhoda.apiserver.admission.certificate;

import java.security.cert.CertificateParsingException;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.JsonNode;

/** Nobody gets a client certificate of the group that may do anything by asking for one. */
public final class CertificateSubjectRestriction implements AdmissionPlugin {
    private static final String API_CLIENTS = "kubernetes.io/kube-apiserver-client";

    @Override
    public String name() {
        return "CertificateSubjectRestriction";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.operation() == Operation.CREATE
                && request.subresource().isEmpty()
                && request.type().resource().equals(SignerPermissions.REQUESTS);
    }

    @Override
    public void validate(AdmissionRequest request) {
        JsonNode spec = request.object().path("spec");
        if (!spec.path("signerName").asString("").equals(API_CLIENTS)) {
            return;
        }
        Subject subject;
        try {
            subject =
                    CertificateRequest.parse(spec.path("request").asString("")).subject();
        } catch (CertificateParsingException e) {
            throw ApiException.forbidden(
                    SignerPermissions.REQUESTS, request.name(), "failed to parse CSR: " + e.getMessage());
        }
        if (subject.organizations().contains(UserInfo.GROUP_MASTERS)) {
            throw ApiException.forbidden(
                    SignerPermissions.REQUESTS,
                    request.name(),
                    "use of " + API_CLIENTS + " signer with " + UserInfo.GROUP_MASTERS + " group is not allowed");
        }
    }
}
