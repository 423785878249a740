package org.nakhoda.host.certificate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.host.certificate.CertificateDeniedException.Reason;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A new key, and the CertificateSigningRequest by which a node or a user asks the cluster to certify it. The key stays here; only the
 * request is sent.
 */
public final class CertificateRequestWithKey {
    /** Where requests are, in the API. */
    public static final String PATH = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

    private static final Backoff POLLS = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    private final KeyPair keys;
    private final ObjectNode request;

    private CertificateRequestWithKey(KeyPair keys, ObjectNode request) {
        this.keys = keys;
        this.request = request;
    }

    /**
     * @param names DNS names and addresses under which the node is reached; none for a client's certificate
     */
    public static CertificateRequestWithKey of(NodeCertificateType wanted, String node, List<String> names)
            throws GeneralSecurityException {
        X500Name subject = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, "system:nodes")
                .addRDN(BCStyle.CN, "system:node:" + node)
                .build();
        return of(wanted.signer(), wanted.purpose(), subject, names);
    }

    /** For a client certificate without groups. Nothing approves it automatically. */
    public static CertificateRequestWithKey ofUser(String user, Duration lifetime) throws GeneralSecurityException {
        X500Name subject =
                new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, user).build();
        CertificateRequestWithKey made = of("kubernetes.io/kube-apiserver-client", "client auth", subject, List.of());
        made.request.withObjectProperty("spec").put("expirationSeconds", lifetime.toSeconds());
        return made;
    }

    private static CertificateRequestWithKey of(String signer, String usage, X500Name subject, List<String> names)
            throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair keys = generator.generateKeyPair();
        ObjectNode request =
                Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "CertificateSigningRequest");
        request.putObject("metadata").put("generateName", "csr-");
        ObjectNode spec = request.putObject("spec").put("signerName", signer);
        spec.putArray("usages").add("digital signature").add(usage);
        String pem = pem(keys, subject, names);
        spec.put("request", Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII)));
        return new CertificateRequestWithKey(keys, request);
    }

    private static String pem(KeyPair keys, X500Name subject, List<String> names) throws GeneralSecurityException {
        var builder = new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic());
        try {
            if (!names.isEmpty()) {
                GeneralName[] stated = names.stream()
                        .map(name -> new GeneralName(
                                ADDRESS.matcher(name).matches() ? GeneralName.iPAddress : GeneralName.dNSName, name))
                        .toArray(GeneralName[]::new);
                builder.addAttribute(
                        PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                        new Extensions(new Extension(
                                Extension.subjectAlternativeName, false, new GeneralNames(stated).getEncoded())));
            }
            byte[] der = builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
                    .getEncoded();
            return Pem.encode("CERTIFICATE REQUEST", der);
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    /** How the API server is asked: the launcher and the agent have clients of their own. */
    public interface Requests {
        /** @return the request as the API server has it */
        JsonNode create(JsonNode request) throws IOException, InterruptedException;

        /** @return empty if it is not there any more */
        Optional<JsonNode> get(String name) throws IOException, InterruptedException;
    }

    /**
     * Sends the request and waits until it is decided and signed.
     *
     * @throws IOException if the API server does not answer, or refuses the request itself
     */
    public KeyWithCertificate place(Requests requests, Duration timeout)
            throws IOException, InterruptedException, CertificateDeniedException {
        JsonNode present = requests.create(request);
        String name = present.at("/metadata/name").asString("");
        long begin = System.nanoTime();
        for (int polls = 0; ; polls++) {
            Optional<String> certificate = certificate(present);
            if (certificate.isPresent()) {
                return new KeyWithCertificate(keys.getPrivate(), certificate.get());
            }
            if (System.nanoTime() - begin > timeout.toNanos()) {
                throw new CertificateDeniedException(
                        Reason.UNANSWERED,
                        "the certificate signing request " + name + " was neither approved nor denied within "
                                + timeout.toSeconds() + " s");
            }
            Thread.sleep(POLLS.delay(polls).toMillis());
            present = requests.get(name)
                    .orElseThrow(() -> new CertificateDeniedException(
                            Reason.DENIED,
                            "the certificate signing request " + name + " was deleted before it was signed"));
        }
    }

    /** @return empty while nobody has decided, or signed */
    static Optional<String> certificate(JsonNode request) throws CertificateDeniedException {
        String name = request.at("/metadata/name").asString("");
        for (JsonNode condition : request.at("/status/conditions")) {
            String what = condition.path("message").asString("");
            switch (condition.path("type").asString("")) {
                case "Denied" ->
                    throw new CertificateDeniedException(
                            Reason.DENIED, "the certificate signing request " + name + " was denied: " + what);
                case "Failed" ->
                    throw new CertificateDeniedException(
                            Reason.NOT_SIGNED, "the certificate signing request " + name + " was not signed: " + what);
                default -> {
                    // an approval, which the signer waits for
                }
            }
        }
        String encoded = request.at("/status/certificate").asString("");
        return encoded.isEmpty()
                ? Optional.empty()
                : Optional.of(new String(Base64.getDecoder().decode(encoded), StandardCharsets.US_ASCII));
    }
}
