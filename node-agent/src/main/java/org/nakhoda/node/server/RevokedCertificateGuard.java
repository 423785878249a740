package org.nakhoda.node.server;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.Revocation;

/**
 * Rejects revoked client certificates at the agent's port, and closes the connections that use one. Until the first {@link #update} it
 * accepts no certificate at all.
 */
public final class RevokedCertificateGuard {
    private static final Duration FIRST_UPDATE_TIMEOUT = Duration.ofSeconds(10);

    private final Revocation.Lookup revocations;
    private final CountDownLatch known = new CountDownLatch(1);
    private final Map<Channel, CertificateId> connections = new ConcurrentHashMap<>();

    RevokedCertificateGuard(Revocation.Lookup revocations) {
        this.revocations = revocations;
    }

    /** The revocations are known now, or have changed. Does not block. */
    void update() {
        known.countDown();
        connections.forEach((channel, certificate) -> {
            if (isRevoked(certificate)) {
                channel.close();
            }
        });
    }

    /** May wait for the first update. */
    void check(Channel channel, X509Certificate client) throws HttpErrorException {
        awaitKnown();
        CertificateId certificate = CertificateId.ifReadable(client).orElseThrow(RevokedCertificateGuard::unauthorized);
        // registered before the check, so that no update falls between the two
        if (connections.put(channel, certificate) == null) {
            channel.closeFuture().addListener(closed -> connections.remove(channel));
        }
        if (isRevoked(certificate)) {
            throw unauthorized();
        }
    }

    private void awaitKnown() throws HttpErrorException {
        try {
            if (known.await(FIRST_UPDATE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new HttpErrorException(
                HttpResponseStatus.SERVICE_UNAVAILABLE,
                "the agent has not reached an API server since it started, so it does not know which certificates are revoked");
    }

    private boolean isRevoked(CertificateId certificate) {
        return Revocation.covering(certificate, revocations).isPresent();
    }

    private static HttpErrorException unauthorized() {
        return new HttpErrorException(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
    }
}
