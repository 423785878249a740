package org.nakhoda.apiserver.proxy;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.db.identity.ReloadingKeyManager;

/** Reads certificates and keys from PEM, for connections that this server opens. */
public final class PemClientCertificate {
    private static final char[] NO_PASSWORD = {};

    private PemClientCertificate() {}

    /**
     * What to show to a server that asks who connects: the certificate that is there when it does.
     *
     * @param key PKCS#8
     */
    public static ReloadingKeyManager load(Path certificate, Path key) throws IOException, GeneralSecurityException {
        return ReloadingKeyManager.ofPem(certificate, key);
    }

    /**
     * Trusts what these authorities have signed.
     *
     * @throws GeneralSecurityException if there is none, too
     */
    public static TrustManager[] trusting(byte[] authoritiesPem) throws IOException, GeneralSecurityException {
        KeyStore trusted = empty();
        int number = 0;
        for (Certificate authority : Pem.certificates(authoritiesPem)) {
            trusted.setCertificateEntry("ca" + number++, authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        return trust.getTrustManagers();
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        return store;
    }
}
