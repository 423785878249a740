package org.nakhoda.apiserver.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.nakhoda.api.x509.Pem;

/** Builds values for a CertificateSigningRequest's {@code spec.request}. */
public final class CsrFixtures {
    private CsrFixtures() {}

    public static String of(String subject) throws GeneralSecurityException, IOException {
        return field(pem(new X500Name(subject)));
    }

    public static String field(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    }

    public static String pem(X500Name subject, Extension... extensions) throws GeneralSecurityException, IOException {
        KeyPair pair = keys();
        var builder = new JcaPKCS10CertificationRequestBuilder(subject, pair.getPublic());
        if (extensions.length > 0) {
            builder.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new Extensions(extensions));
        }
        try {
            return Pem.encode(
                    "CERTIFICATE REQUEST",
                    builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()))
                            .getEncoded());
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    public static KeyPair keys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }
}
