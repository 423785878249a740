package org.nakhoda.db.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.Subject;

/** By which a master proves to be one, and knows another: certificates of an authority that signs nothing else. */
public final class MasterTlsIdentity {
    /** The one version of TLS that masters speak with each other. */
    public static final String PROTOCOL = "TLSv1.3";

    private MasterTlsIdentity() {}

    /**
     * For both ends of a connection: shows this master's certificate, and trusts the masters' own authority and nobody else.
     *
     * @param pki the folder with {@code masters-ca.crt}, which is read now and never again, and with {@code master.crt} and
     *     {@code master.key}, which may be renewed
     * @throws IOException if they cannot be read, or are not what they should be
     */
    public static SSLContext context(Path pki) throws IOException {
        try {
            KeyManager own = ReloadingKeyManager.ofPem(pki.resolve("master.crt"), pki.resolve("master.key"));
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (Certificate authority : Pem.certificates(Files.readAllBytes(pki.resolve("masters-ca.crt")))) {
                trusted.setCertificateEntry("masters-" + trusted.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(new KeyManager[] {own}, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the masters' certificates in " + pki + " cannot be used: " + e.getMessage()
                            + "; it must contain masters-ca.crt, and master.crt and master.key issued by that CA",
                    e);
        }
    }

    /** The name of the member at the other end; empty if its certificate is no master's. */
    public static Optional<String> nameOf(SSLSession session) {
        try {
            return nameOf((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** The name of the member that a certificate of the masters' authority is for; empty if it is for none. */
    public static Optional<String> nameOf(X509Certificate certificate) {
        try {
            return Subject.ofClient(certificate).masterName();
        } catch (CertificateParsingException e) {
            return Optional.empty();
        }
    }
}
