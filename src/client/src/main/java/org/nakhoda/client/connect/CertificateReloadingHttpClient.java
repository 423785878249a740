package org.nakhoda.client.connect;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JDK's client with the certificate that is in the files at present: another client each time it changes, for a client's
 * connections live on as long as they are used, and would show the old certificate until after its end.
 */
final class CertificateReloadingHttpClient implements Supplier<HttpClient> {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateReloadingHttpClient.class);

    private final ReentrantLock clientLock = new ReentrantLock();
    private final HttpClient.Builder builder;
    private final ClientCertificateReloader identity;
    private final Certificates certificates;

    @GuardedBy("clientLock")
    private HttpClient client;

    @GuardedBy("clientLock")
    private int changes;

    /** Reads the files. */
    interface Certificates {
        SSLContext read() throws IOException, GeneralSecurityException;
    }

    /** @param builder has all that the clients need, also the first one's certificate */
    CertificateReloadingHttpClient(
            HttpClient.Builder builder, ClientCertificateReloader identity, Certificates certificates) {
        this.builder = builder;
        this.identity = identity;
        this.certificates = certificates;
        this.changes = identity.changes();
        this.client = HttpClients.build(builder);
    }

    @Override
    public HttpClient get() {
        clientLock.lock();
        try {
            int latest = identity.changes();
            if (latest != changes) {
                changes = latest;
                renewLocked();
            }
            return client;
        } finally {
            clientLock.unlock();
        }
    }

    @GuardedBy("clientLock")
    private void renewLocked() {
        try {
            client = HttpClients.build(builder.sslContext(certificates.read()));
        } catch (IOException | GeneralSecurityException e) {
            LOG.error("Failed to read the renewed client certificate, still using the previous one", e);
        }
    }
}
