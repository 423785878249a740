package org.nakhoda.apiserver.proxy;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Keys with certificates for two days, made in this process: keytool takes a JVM and seconds for each. */
public final class TestCertificates {
    private static final Duration LIFETIME = Duration.ofDays(2);

    private final KeyStore store;
    private final char[] password;

    /**
     * @param store that gets the keys, each with its certificate and those of who signed it
     * @param password of each key
     */
    public TestCertificates(KeyStore store, char[] password) {
        this.store = store;
        this.password = password.clone();
    }

    /** An authority, which may be a server as well. */
    public void authority(String alias, String subject, String names) throws GeneralSecurityException, IOException {
        KeyPair keys = keys();
        X500Principal name = new X500Principal(subject);
        X509v3CertificateBuilder certificate = certificate(name, name, keys, names)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        put(alias, keys, certificate, keys.getPrivate());
    }

    /**
     * @param signer the alias of an authority
     * @param names such as {@code dns:localhost,ip:127.0.0.1}; may be empty
     * @param purposes none for all
     */
    public void signed(String alias, String subject, String signer, String names, KeyPurposeId... purposes)
            throws GeneralSecurityException, IOException {
        signed(alias, keys(), subject, signer, names, purposes);
    }

    /** The same for a key that is there. */
    public void signed(
            String alias, KeyPair keys, String subject, String signer, String names, KeyPurposeId... purposes)
            throws GeneralSecurityException, IOException {
        Certificate[] above = store.getCertificateChain(signer);
        X500Principal issuer = ((X509Certificate) above[0]).getSubjectX500Principal();
        X509v3CertificateBuilder certificate = certificate(issuer, new X500Principal(subject), keys, names);
        if (purposes.length > 0) {
            certificate.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        }
        put(alias, keys, certificate, (PrivateKey) store.getKey(signer, password), above);
    }

    private static KeyPair keys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder certificate(
            X500Principal issuer, X500Principal subject, KeyPair keys, String names) throws IOException {
        Instant now = Instant.now();
        X509v3CertificateBuilder certificate = new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(63, new SecureRandom()),
                Date.from(now),
                Date.from(now.plus(LIFETIME)),
                subject,
                keys.getPublic());
        if (!names.isEmpty()) {
            GeneralName[] all = Arrays.stream(names.split(",", -1))
                    .map(name -> name.startsWith("ip:")
                            ? new GeneralName(GeneralName.iPAddress, name.substring(3))
                            : new GeneralName(GeneralName.dNSName, name.substring(4)))
                    .toArray(GeneralName[]::new);
            certificate.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(all));
        }
        return certificate;
    }

    private void put(
            String alias, KeyPair keys, X509v3CertificateBuilder certificate, PrivateKey signer, Certificate... above)
            throws GeneralSecurityException {
        Certificate[] chain = new Certificate[above.length + 1];
        System.arraycopy(above, 0, chain, 1, above.length);
        try {
            chain[0] = new JcaX509CertificateConverter()
                    .getCertificate(certificate.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
        store.setKeyEntry(alias, keys.getPrivate(), password, chain);
    }
}
