package org.nakhoda.client.certificate;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.util.BigIntegers;

/**
 * The CA that signs node agents' serving certificates and nothing else. It is a root of its own, so API clients, which trust the
 * cluster CA, never accept an agent as the API server.
 *
 * <p>Its key is derived from the cluster CA's key (HKDF, RFC 5869) and its certificate is signed deterministically (RFC 6979). Every
 * master therefore computes the same bytes, and joining, backup and restore have nothing to transfer. The derivation must never change.
 */
public record KubeletCa(X509Certificate certificate, PrivateKey key) {
    /** The certificate's file in a master's {@code pki} directory. The key is never stored. */
    public static final String FILE = "kubelet-ca.crt";

    /** The ConfigMap that publishes the certificate. It exists once every master trusts this CA. */
    public static final String CONFIG_MAP = "kubelet-serving-ca";

    public static final String CONFIG_MAP_NAMESPACE = "kube-public";
    public static final String CONFIG_MAP_KEY = "ca.crt";

    private static final String NAME = "nakhoda-kubelet-ca";
    private static final String CURVE = "secp256r1";
    /** 128 bits more than the curve's order has, so that reducing them leaves no usable bias. */
    private static final int SEED_BYTES = 48;

    /** The result has the serial number and the validity of the cluster CA. */
    public static KubeletCa derive(X509Certificate clusterCa, PrivateKey clusterKey) throws GeneralSecurityException {
        ECDomainParameters curve = new ECDomainParameters(CustomNamedCurves.getByName(CURVE));
        BigInteger secret = new BigInteger(1, seed(clusterKey))
                .mod(curve.getN().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        var point =
                new FixedPointCombMultiplier().multiply(curve.getG(), secret).normalize();

        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec spec = parameters.getParameterSpec(ECParameterSpec.class);
        KeyFactory keys = KeyFactory.getInstance("EC");
        PublicKey publicKey = keys.generatePublic(new ECPublicKeySpec(
                new ECPoint(
                        point.getAffineXCoord().toBigInteger(),
                        point.getAffineYCoord().toBigInteger()),
                spec));
        return new KubeletCa(
                selfSigned(clusterCa, publicKey, new ECPrivateKeyParameters(secret, curve)),
                keys.generatePrivate(new ECPrivateKeySpec(secret, spec)));
    }

    private static byte[] seed(PrivateKey clusterKey) throws GeneralSecurityException {
        BigInteger material;
        if (clusterKey instanceof ECPrivateKey elliptic) {
            material = elliptic.getS();
        } else if (clusterKey instanceof RSAPrivateKey rsa) {
            material = rsa.getPrivateExponent();
        } else {
            throw new GeneralSecurityException("the cluster CA's key must be an ECDSA or RSA key");
        }
        var hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(
                BigIntegers.asUnsignedByteArray(material), null, NAME.getBytes(StandardCharsets.US_ASCII)));
        byte[] seed = new byte[SEED_BYTES];
        hkdf.generateBytes(seed, 0, seed.length);
        return seed;
    }

    private static X509Certificate selfSigned(
            X509Certificate clusterCa, PublicKey publicKey, ECPrivateKeyParameters key)
            throws GeneralSecurityException {
        X500Name name = new X500Name("CN=" + NAME);
        try {
            var builder = new JcaX509v3CertificateBuilder(
                            name,
                            clusterCa.getSerialNumber(),
                            clusterCa.getNotBefore(),
                            clusterCa.getNotAfter(),
                            name,
                            publicKey)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                    .addExtension(
                            Extension.subjectKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(publicKey));
            return new JcaX509CertificateConverter().getCertificate(builder.build(new DeterministicSigner(key)));
        } catch (IOException e) {
            throw new GeneralSecurityException(e);
        }
    }

    @Override
    public String toString() {
        return NAME;
    }

    private static final class DeterministicSigner implements ContentSigner {
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();
        private final ECPrivateKeyParameters key;

        DeterministicSigner(ECPrivateKeyParameters key) {
            this.key = key;
        }

        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        }

        @Override
        public OutputStream getOutputStream() {
            return content;
        }

        @Override
        public byte[] getSignature() {
            var signer = new DSADigestSigner(
                    new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
            signer.init(true, key);
            signer.update(content.toByteArray(), 0, content.size());
            return signer.generateSignature();
        }
    }
}
