package org.nakhoda.apiserver.ha.forwarding;

import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.db.membership.ForwardedRequestHandler;

/** The leading master's side of {@link LeaderForwarder}. */
public final class ForwardedRequestExecutor implements ForwardedRequestHandler {
    private final ApiHandler requests;
    private final Predicate<CertificateId> revoked;
    private final Runnable warmUp;

    /**
     * @param requests answers them as if they had come by HTTP
     * @param warmUp see {@link ForwardedRequestHandler#warmUp}
     */
    public ForwardedRequestExecutor(ApiHandler requests, Predicate<CertificateId> revoked, Runnable warmUp) {
        this.revoked = revoked;
        this.requests = requests;
        this.warmUp = warmUp;
    }

    @Override
    public byte[] perform(X509Certificate sender, byte[] work) {
        ApiRequest request;
        try {
            request = ForwardedRequest.read(work, sender, revoked);
        } catch (ApiException e) {
            return ForwardedResponse.write(ApiResponse.of(e), AuditTrail.NONE);
        }
        return ForwardedResponse.write(requests.handle(request), request.audit());
    }

    @Override
    public void warmUp() {
        warmUp.run();
    }
}
