package org.nakhoda.api.x509;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The subject of a certificate or a certificate request. In Kubernetes the common name is the user and the organizations are the
 * groups.
 *
 * <p>A subject with several common names is rejected, because programs disagree about which one counts. All values of a multi-valued
 * RDN count, since Go encodes several organizations that way.
 *
 * @param commonName empty if there is none
 * @param others the remaining attributes
 */
public record Subject(String commonName, List<String> organizations, List<Attribute> others) {
    public static final String ADMINISTRATORS = "system:masters";
    public static final String NODES = "system:nodes";
    public static final String NODE_PREFIX = "system:node:";
    public static final String MASTER_PREFIX = "nakhoda:master:";

    private static final String COMMON_NAME = "2.5.4.3";
    private static final String ORGANIZATION = "2.5.4.10";
    private static final String USER_ID = "1.3.6.1.4.1.57683.2";
    private static final int SIGNER_SERIAL_BITS = 127;
    private static final Duration SIGNER_MAX_VALIDITY = Duration.ofDays(365).plusMinutes(5);

    /** @param type an object identifier */
    public record Attribute(String type, String value) {}

    public Subject {
        organizations = List.copyOf(organizations);
        others = List.copyOf(others);
    }

    public static Subject of(String commonName, List<String> organizations) {
        return new Subject(commonName, organizations, List.of());
    }

    public static Subject ofNode(String nodeName) {
        return of(NODE_PREFIX + nodeName, List.of(NODES));
    }

    /** @throws CertificateParsingException if the subject is malformed or ambiguous */
    public static Subject of(X509Certificate certificate) throws CertificateParsingException {
        return parse(Der.sequence(certificate.getSubjectX500Principal().getEncoded()));
    }

    /**
     * The identity that a verified client certificate proves. Every server of the cluster authenticates clients with this method.
     *
     * @throws CertificateParsingException if it proves none
     */
    public static Subject ofClient(X509Certificate certificate) throws CertificateParsingException {
        Subject subject = of(certificate);
        if (subject.commonName().isEmpty()) {
            throw new CertificateParsingException("the subject has no common name for the user name");
        }
        if (subject.organizations().contains(ADMINISTRATORS) && isFromSigningController(certificate)) {
            throw new CertificateParsingException(
                    "a certificate that was issued for a CertificateSigningRequest cannot be in" + " the group "
                            + ADMINISTRATORS + "; request one for another group and bind that to cluster-admin");
        }
        return subject;
    }

    /**
     * Earlier releases could be tricked into signing requests for {@code system:masters} and kept no record of it. The signing
     * controller's certificates are recognized by their form: the launcher's are valid for longer, and those of OpenSSL, cfssl and
     * kubeadm have serial numbers of other lengths.
     */
    private static boolean isFromSigningController(X509Certificate certificate) {
        Duration validity = Duration.between(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
        return certificate.getSerialNumber().bitLength() == SIGNER_SERIAL_BITS
                && validity.compareTo(SIGNER_MAX_VALIDITY) <= 0;
    }

    static Subject parse(Der name) throws CertificateParsingException {
        List<String> commonNames = new ArrayList<>();
        List<String> organizations = new ArrayList<>();
        List<Attribute> others = new ArrayList<>();
        for (Der rdn : name.expect(Der.SEQUENCE).children()) {
            for (Der attribute : rdn.expect(Der.SET).children()) {
                List<Der> fields = attribute.fields(2, 2);
                String type = fields.get(0).identifier();
                String value = fields.get(1).string();
                if (value.chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
                    throw new CertificateParsingException("the subject contains a control character");
                }
                switch (type) {
                    case COMMON_NAME -> commonNames.add(value);
                    case ORGANIZATION -> organizations.add(value);
                    default -> others.add(new Attribute(type, value));
                }
            }
        }
        if (commonNames.size() > 1) {
            throw new CertificateParsingException("the subject has more than one common name");
        }
        return new Subject(commonNames.isEmpty() ? "" : commonNames.get(0), organizations, others);
    }

    /**
     * The user's UID, from the attribute that Kubernetes defines for it. Empty if there is none.
     *
     * @throws CertificateParsingException if the attribute is empty or repeated
     */
    public String uid() throws CertificateParsingException {
        List<String> uids = others.stream()
                .filter(attribute -> attribute.type().equals(USER_ID))
                .map(Attribute::value)
                .toList();
        if (uids.size() > 1 || uids.contains("")) {
            throw new CertificateParsingException("the subject's UID (" + USER_ID + ") is empty or repeated");
        }
        return uids.isEmpty() ? "" : uids.get(0);
    }

    /** The name of the node, if this is a node's identity. */
    public Optional<String> nodeName() {
        return organizations.contains(NODES) ? after(NODE_PREFIX) : Optional.empty();
    }

    /** The name of the master. It means something only in a certificate of the masters' CA. */
    public Optional<String> masterName() {
        return after(MASTER_PREFIX);
    }

    private Optional<String> after(String prefix) {
        return commonName.startsWith(prefix) && commonName.length() > prefix.length()
                ? Optional.of(commonName.substring(prefix.length()))
                : Optional.empty();
    }
}
