package org.nakhoda.host.pki;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.nakhoda.api.x509.Pem;

/** TLS for a client whose certificate is among the files of {@link ClusterPki}. */
public final class ClientTls {
    private ClientTls() {}

    /** As the administrator, trusting the cluster's authority alone. */
    public static SSLContext ofAdministrator(Path pki) throws IOException, GeneralSecurityException {
        return of(pki, "admin");
    }

    /** @param identity the base name of its files */
    public static SSLContext of(Path pki, String identity) throws IOException, GeneralSecurityException {
        X509Certificate authority = Pem.certificate(Files.readString(pki.resolve("ca.crt")));
        X509Certificate certificate = Pem.certificate(Files.readString(pki.resolve(identity + ".crt")));
        PrivateKey key = Pem.privateKey(Files.readString(pki.resolve(identity + ".key")));
        // the other kinds lock the key up so well that taking it out costs a small process a fifth of a second, and the
        // manager called PKIX takes it out for each connection
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        keys.setKeyEntry(identity, key, new char[0], new X509Certificate[] {certificate});
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("SunX509");
        keyManagers.init(keys, new char[0]);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority);
        TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
        trustManagers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        return context;
    }
}
