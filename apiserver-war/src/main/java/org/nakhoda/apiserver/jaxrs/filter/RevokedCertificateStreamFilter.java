package org.nakhoda.apiserver.jaxrs.filter;

import java.security.cert.X509Certificate;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.CredentialBoundStreams;
import org.nakhoda.apiserver.security.revocation.RevocationCheck;

/** Ends a watch, a log or a download when its client's certificate is revoked. */
final class RevokedCertificateStreamFilter implements ResponseFilter {
    private final RevocationCheck revocations;
    private final CredentialBoundStreams streams;

    RevokedCertificateStreamFilter(RevocationCheck revocations, CredentialBoundStreams streams) {
        this.revocations = revocations;
        this.streams = streams;
    }

    @Override
    public ApiResponse onResponse(RequestState state, ApiResponse response) {
        X509Certificate certificate = state.received.credentials().clientCertificate();
        return certificate == null || response.body() instanceof ApiResponse.Body.Whole
                ? response
                : streams.whileItHolds(revocations.validity(certificate), response);
    }
}
