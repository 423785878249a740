package org.nakhoda.db.raft;

import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** Checks the caller's certificate for every message at the Raft port, because connections and streams outlive their handshake. */
final class RaftCertificateFilter implements ServerInterceptor {
    private final Predicate<X509Certificate> rejected;

    /** @param rejected must not block */
    RaftCertificateFilter(Predicate<X509Certificate> rejected) {
        this.rejected = rejected;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            /** gRPC calls a listener from one thread at a time. */
            private boolean closed;

            @Override
            public void onMessage(Q message) {
                if (!closed && isRejected(session)) {
                    closed = true;
                    call.close(
                            Status.PERMISSION_DENIED.withDescription(
                                    "the caller is not a member and its certificate is revoked"),
                            new Metadata());
                }
                if (!closed) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!closed) {
                    super.onHalfClose();
                }
            }
        };
    }

    private boolean isRejected(SSLSession session) {
        try {
            return rejected.test((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return true;
        }
    }
}
