package org.nakhoda.apiserver.audit;

import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** A certificate and its key, in the forms in which kubeconfigs have them: PKCS#8, or the older ones of RSA and EC. */
final class ClientIdentity {
    private static final Pattern PKCS8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)");
    private static final String PASSWORD = "in memory";

    private ClientIdentity() {}

    /** Both in PEM. */
    static KeyManager of(byte[] certificates, byte[] key) throws GeneralSecurityException, IOException {
        Certificate[] chain = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(certificates))
                .toArray(Certificate[]::new);
        if (chain.length == 0) {
            throw new GeneralSecurityException("there is no certificate");
        }
        String algorithm = chain[0].getPublicKey().getAlgorithm();
        Matcher pkcs8 = PKCS8.matcher(new String(key, StandardCharsets.US_ASCII));
        if (!pkcs8.find()) {
            // the client library reads the forms that the JDK does not, but no EC key in PKCS#8
            return SSLUtils.keyManagers(
                    new ByteArrayInputStream(certificates),
                    new ByteArrayInputStream(key),
                    algorithm,
                    PASSWORD,
                    null,
                    null)[0];
        }
        PrivateKey own = KeyFactory.getInstance(algorithm)
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pkcs8.group(1))));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("client", own, PASSWORD.toCharArray(), chain);
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, PASSWORD.toCharArray());
        return factory.getKeyManagers()[0];
    }
}
