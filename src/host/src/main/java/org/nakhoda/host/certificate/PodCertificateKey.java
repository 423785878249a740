package org.nakhoda.host.certificate;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.Base64;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.nakhoda.api.x509.Pem;

/**
 * A new key for a pod's certificate.
 *
 * @param privateKeyPem in PKCS #8
 * @param stubRequest a PKCS #10 request without a subject, in DER and base64, which proves possession of the key
 */
public record PodCertificateKey(String privateKeyPem, String stubRequest) {
    /** @param keyType as in a {@code podCertificate} volume source, such as {@code ECDSAP256} */
    public static PodCertificateKey generate(String keyType) throws GeneralSecurityException {
        return switch (keyType) {
            case "RSA3072" ->
                generate("RSA", new RSAKeyGenParameterSpec(3072, RSAKeyGenParameterSpec.F4), "SHA256withRSA");
            case "RSA4096" ->
                generate("RSA", new RSAKeyGenParameterSpec(4096, RSAKeyGenParameterSpec.F4), "SHA256withRSA");
            case "ECDSAP256" -> generate("EC", new ECGenParameterSpec("secp256r1"), "SHA256withECDSA");
            case "ECDSAP384" -> generate("EC", new ECGenParameterSpec("secp384r1"), "SHA384withECDSA");
            case "ECDSAP521" -> generate("EC", new ECGenParameterSpec("secp521r1"), "SHA512withECDSA");
            case "ED25519" -> generate("Ed25519", NamedParameterSpec.ED25519, "Ed25519");
            default -> throw new GeneralSecurityException("unknown keyType \"" + keyType + "\"");
        };
    }

    private static PodCertificateKey generate(String algorithm, AlgorithmParameterSpec parameters, String signature)
            throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(parameters);
        KeyPair keys = generator.generateKeyPair();
        try {
            byte[] request = new JcaPKCS10CertificationRequestBuilder(new X500NameBuilder().build(), keys.getPublic())
                    .build(new JcaContentSignerBuilder(signature).build(keys.getPrivate()))
                    .getEncoded();
            return new PodCertificateKey(
                    Pem.encode(Pem.PRIVATE_KEY, keys.getPrivate().getEncoded()),
                    Base64.getEncoder().encodeToString(request));
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    @Override
    public String toString() {
        return "PodCertificateKey";
    }
}
