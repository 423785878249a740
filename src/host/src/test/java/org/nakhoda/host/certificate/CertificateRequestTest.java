package org.nakhoda.host.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateParsingException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBMPString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.x509.AlternativeNames;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.Subject;

/** The parser is in the API module. It is tested here, against requests that Bouncy Castle encodes. */
class CertificateRequestTest {
    private static final String ECDSA = "SHA256withECDSA";
    private static final X500Name JANE = new X500Name("O=dev,CN=jane");

    @Test
    void acceptsTheKeysAndSignaturesThatKubernetesAccepts() throws Exception {
        KeyPair rsa = keys("RSA", 1024);
        for (String algorithm : List.of("SHA1withRSA", "SHA256withRSA", "SHA512withRSA", "SHA256withRSAandMGF1")) {
            assertThat(parse(der(JANE, rsa, algorithm)).publicKey()).isEqualTo(rsa.getPublic());
        }
        for (int bits : List.of(256, 384, 521)) {
            assertThat(parse(der(JANE, keys("EC", bits), ECDSA)).subject())
                    .isEqualTo(Subject.of("jane", List.of("dev")));
        }
        KeyPair edwards = keys("Ed25519", 255);
        assertThat(parse(der(JANE, edwards, "Ed25519")).publicKey()).isEqualTo(edwards.getPublic());
    }

    @Test
    void rejectsWeakKeysAndSignatures() throws Exception {
        rejected(pem(der(JANE, keys("RSA", 512), "SHA256withRSA")), "at least 1024 bits");
        rejected(pem(der(JANE, keys("RSA", 1024), "MD5withRSA")), "algorithm is not supported");
    }

    @Test
    void rejectsASignatureOfAnotherKey() throws Exception {
        KeyPair mixed = new KeyPair(keys("EC", 256).getPublic(), keys("EC", 256).getPrivate());

        rejected(pem(der(JANE, mixed, ECDSA)), "not made with the request's key");
    }

    @Test
    void readsEveryValueOfAMultiValuedRdnAndEveryStringType() throws Exception {
        assertThat(parse(der(new X500Name("O=a+O=b+CN=c"))).subject().organizations())
                .containsExactlyInAnyOrder("a", "b");
        assertThat(parse(der(new X500NameBuilder()
                                .addRDN(BCStyle.O, new DERBMPString("system:masters"))
                                .build()))
                        .subject()
                        .organizations())
                .containsExactly("system:masters");
    }

    @Test
    void rejectsSubjectsThatProgramsReadDifferently() throws Exception {
        rejected(pem(der(new X500Name("CN=a,CN=b"))), "more than one common name");
        rejected(pem(der(new X500Name("CN=a+CN=b"))), "more than one common name");
        rejected(
                pem(der(new X500NameBuilder()
                        .addRDN(BCStyle.CN, new DERUTF8String("a\0b"))
                        .build())),
                "control character");
        rejected(
                pem(der(new X500NameBuilder()
                        .addRDN(BCStyle.O, new ASN1Integer(1))
                        .build())),
                "not a string");
    }

    @Test
    void takesExactlyOneBlockWithNothingAfterTheRequest() throws Exception {
        byte[] der = der(JANE);

        assertThat(CertificateRequest.parse(field("text\n" + pem(der) + "text")))
                .isEqualTo(parse(der));
        rejected(pem(der) + pem(der), "only one PEM block");
        rejected(Pem.encode("CERTIFICATE", der), "PEM block type must be CERTIFICATE REQUEST");
        rejected(pem(der).replace("-----END", ""), "no END line");
        rejected(pem(Arrays.copyOf(der, der.length + 1)), "malformed");
    }

    @Test
    void keepsOnlyTheAlternativeNamesThatKubernetesKnows() throws Exception {
        Extension names = names();

        assertThat(parse(der(JANE, keys("EC", 256), ECDSA, names)).names())
                .isEqualTo(new AlternativeNames(
                        List.of("a.example"), List.of(IpAddress.parse("fd00::1")), List.of(), List.of()));
        rejected(pem(der(JANE, keys("EC", 256), ECDSA, names, names)), "more than once");
    }

    @Test
    void aDamagedRequestIsRejectedOrMeansTheSame() throws Exception {
        byte[] der = der(JANE, keys("EC", 256), ECDSA, names());
        CertificateRequest original = parse(der);
        Random random = new Random(1);
        int rejected = 0;
        for (int round = 0; round < 400; round++) {
            byte[] damaged = Arrays.copyOf(der, round % 10 == 0 ? random.nextInt(der.length) + 1 : der.length);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                assertThat(parse(damaged)).isEqualTo(original);
            } catch (CertificateParsingException e) {
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(350);
    }

    private static Extension names() throws Exception {
        return new Extension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName[] {
                            new GeneralName(GeneralName.dNSName, "a.example"),
                            new GeneralName(GeneralName.iPAddress, "fd00::1"),
                            new GeneralName(JANE)
                        })
                        .getEncoded());
    }

    private static void rejected(String pem, String message) {
        assertThatThrownBy(() -> CertificateRequest.parse(field(pem)))
                .isInstanceOf(CertificateParsingException.class)
                .hasMessageContaining(message);
    }

    private static CertificateRequest parse(byte[] der) throws CertificateParsingException {
        return CertificateRequest.parse(field(pem(der)));
    }

    private static String pem(byte[] der) {
        return Pem.encode("CERTIFICATE REQUEST", der);
    }

    private static String field(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] der(X500Name subject) throws Exception {
        return der(subject, keys("EC", 256), ECDSA);
    }

    /** @param extensions each goes into an attribute of its own */
    private static byte[] der(X500Name subject, KeyPair keys, String algorithm, Extension... extensions)
            throws Exception {
        var builder = new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic());
        for (Extension extension : extensions) {
            builder.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new Extensions(extension));
        }
        var signer = new JcaContentSignerBuilder(algorithm);
        if (algorithm.endsWith("MGF1")) {
            signer.setProvider(new BouncyCastleProvider());
        }
        return builder.build(signer.build(keys.getPrivate())).getEncoded();
    }

    private static KeyPair keys(String algorithm, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }
}
