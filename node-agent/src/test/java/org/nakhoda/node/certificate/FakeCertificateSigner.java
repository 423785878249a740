package org.nakhoda.node.certificate;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Signs every request at once, for a hundred days from now; or denies it. */
final class FakeCertificateSigner implements CertificateRequestWithKey.Requests {
    static final Duration LIFE = Duration.ofDays(100);

    private final InstantSource clock;
    private final KeyPair keys;
    final X509Certificate certificate;
    int signed;
    boolean denies;

    FakeCertificateSigner(InstantSource clock) throws GeneralSecurityException, IOException {
        this.clock = clock;
        keys = newKeys();
        certificate = issue(new X500Name("CN=authority"), keys.getPublic(), Optional.empty(), true);
    }

    static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    X509Certificate issue(X500Name subject, PublicKey key, Optional<Extension> names, boolean authority)
            throws GeneralSecurityException, IOException {
        var builder = new JcaX509v3CertificateBuilder(
                new X500Name("CN=authority"),
                BigInteger.valueOf(++signed),
                Date.from(clock.instant()),
                Date.from(clock.instant().plus(LIFE)),
                subject,
                key);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
        if (names.isPresent()) {
            builder.addExtension(names.get());
        }
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    static String pem(X509Certificate certificate) throws GeneralSecurityException, IOException {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    @Override
    public JsonNode create(JsonNode request) throws IOException {
        ObjectNode answer = request.deepCopy().asObject();
        answer.withObject("/metadata").put("name", "csr-1");
        ObjectNode status = answer.putObject("status");
        if (denies) {
            status.putArray("conditions").addObject().put("type", "Denied").put("message", "not now");
            return answer;
        }
        String pem = new String(
                Base64.getDecoder().decode(request.at("/spec/request").asString()), StandardCharsets.US_ASCII);
        try {
            var asked = new JcaPKCS10CertificationRequest(
                    (PKCS10CertificationRequest) new PEMParser(new StringReader(pem)).readObject());
            Optional<Extension> names = Optional.ofNullable(asked.getRequestedExtensions())
                    .map(extensions -> extensions.getExtension(Extension.subjectAlternativeName));
            String issued = pem(issue(asked.getSubject(), asked.getPublicKey(), names, false));
            status.put("certificate", Base64.getEncoder().encodeToString(issued.getBytes(StandardCharsets.US_ASCII)));
            return answer;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    @Override
    public Optional<JsonNode> get(String name) {
        return Optional.empty();
    }
}
