package org.nakhoda.apiserver.configfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.net.ssl.X509KeyManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookClientCertificateTest {
    @ParameterizedTest
    @CsvSource({"RSA, 1024, SHA256withRSA", "EC, 256, SHA256withECDSA"})
    void a_key_is_read_in_its_older_form_and_in_pkcs8(String algorithm, int bits, String signing) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, new BouncyCastleProvider());
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        X500Name name = new X500Name("CN=master");
        Date any = Date.from(Instant.EPOCH);
        byte[] certificate = pem(new JcaX509v3CertificateBuilder(name, BigInteger.ONE, any, any, name, pair.getPublic())
                .build(new JcaContentSignerBuilder(signing).build(pair.getPrivate())));

        for (byte[] key : List.of(pem(pair.getPrivate()), pem(new JcaPKCS8Generator(pair.getPrivate(), null)))) {
            X509KeyManager identity = (X509KeyManager) WebhookClientCertificate.of(certificate, key);

            Signature signature = Signature.getInstance(signing);
            signature.initSign(identity.getPrivateKey(identity.getClientAliases(algorithm, null)[0]));
            byte[] signed = signature.sign();
            signature.initVerify(pair.getPublic());
            assertThat(signature.verify(signed)).isTrue();
        }
    }

    private static byte[] pem(Object content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
