package org.nakhoda.apiserver.jaxrs.filter;

import java.security.cert.X509Certificate;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.SessionStreamTracker;
import org.nakhoda.apiserver.security.revocation.RevocationCheck;

/** Ends a watch, a log or a download when its client's certificate is revoked. */
final class RevocationFilter implements ResponseFilter {
    private final RevocationCheck revocations;
    private final SessionStreamTracker streams;

    RevocationFilter(RevocationCheck revocations, SessionStreamTracker streams) {
        this.revocations = revocations;
        this.streams = streams;
    }

    @Override
    public ApiResponse onResponse(RequestState state, ApiResponse response) {
        X509Certificate certificate = state.received.credentials().clientCertificate();
        return certificate == null || response.body() instanceof ApiResponse.Body.Whole
                ? response
                : streams.whileItHolds(() -> !revocations.isRevoked(certificate), response);
    }
}
