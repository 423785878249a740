package org.nakhoda.db.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Believes any server, and notes what that shows. For one connection: a second one may go on with the session of the first. */
public final class CertificateCapturingClient implements X509TrustManager {
    private final Path pki;
    private volatile X509Certificate certificate;

    /** @param pki of whom it is itself */
    public CertificateCapturingClient(Path pki) {
        this.pki = pki;
    }

    public SSLContext context() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance(MasterTlsIdentity.PROTOCOL);
            context.init(
                    new KeyManager[] {ReloadingKeyManager.ofPem(pki.resolve("master.crt"), pki.resolve("master.key"))},
                    new TrustManager[] {this},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    public X509Certificate certificate() {
        return certificate;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
        certificate = chain[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
        throw new UnsupportedOperationException("this is a client");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
