package org.nakhoda.apiserver.testing;

import java.math.BigInteger;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.nakhoda.api.x509.Pem;

/** Certificates that a test's own signer issues. */
public final class CertificateFixtures {
    private CertificateFixtures() {}

    public static String pem(PublicKey key, Instant notBefore, Duration lifetime, boolean ca) throws Exception {
        X500Name name = new X500Name("CN=test");
        return Pem.encode(
                Pem.CERTIFICATE,
                new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(notBefore),
                                Date.from(notBefore.plus(lifetime)),
                                name,
                                key)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(ca))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA")
                                .build(CsrFixtures.keys().getPrivate()))
                        .getEncoded());
    }
}
