package org.nakhoda.apiserver.configfile;

import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import org.nakhoda.api.x509.Pem;

/** A certificate and its key, in the forms in which kubeconfigs have them: PKCS#8, or the older ones of RSA and EC. */
final class WebhookClientCertificate {
    private static final String PASSWORD = "in memory";

    private WebhookClientCertificate() {}

    /** Both in PEM. */
    static KeyManager of(byte[] certificates, byte[] key) throws GeneralSecurityException, IOException {
        String algorithm =
                Pem.certificate(Pem.text(certificates)).getPublicKey().getAlgorithm();
        KeyManager[] managers = SSLUtils.keyManagers(
                new ByteArrayInputStream(certificates),
                new ByteArrayInputStream(key),
                algorithm,
                PASSWORD,
                null,
                PASSWORD);
        return managers[0];
    }
}
