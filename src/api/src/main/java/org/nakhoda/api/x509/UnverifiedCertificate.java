package org.nakhoda.api.x509;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * The fields that validation reads from a certificate in an API object. The JDK's parser does not serve here: it rejects an empty
 * subject or issuer, which Kubernetes accepts and SPIFFE signers use.
 *
 * @param encoded the whole certificate as DER
 * @param publicKey its SubjectPublicKeyInfo as DER
 */
public record UnverifiedCertificate(
        ByteBuffer encoded,
        ByteBuffer publicKey,
        Instant notBefore,
        Instant notAfter,
        boolean isCa,
        AlternativeNames names) {
    private static final int BOOLEAN = 0x01;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int VERSION = 0xa0;
    private static final int EXTENSIONS = 0xa3;
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMddHHmmssX");

    /** @throws CertificateParsingException if the block is anything but one certificate */
    public static UnverifiedCertificate parse(Pem.Block block) throws CertificateParsingException {
        byte[] der = block.certificateDer();
        try {
            return parse(der);
        } catch (CertificateParsingException | DateTimeParseException e) {
            throw new CertificateParsingException("a PEM block CERTIFICATE is not a valid X.509 certificate", e);
        }
    }

    /** RFC 5280, section 4.1. */
    private static UnverifiedCertificate parse(byte[] der) throws CertificateParsingException {
        List<Der> certificate = Der.sequence(der).fields(3, 3);
        certificate.get(1).expect(Der.SEQUENCE);
        certificate.get(2).expect(Der.BIT_STRING);
        List<Der> fields = certificate.get(0).fields(6, 10);
        if (fields.get(0).tag() == VERSION) {
            fields = certificate.get(0).fields(7, 10).subList(1, fields.size());
        }
        fields.get(0).expect(Der.INTEGER);
        fields.get(2).expect(Der.SEQUENCE);
        List<Der> validity = fields.get(3).fields(2, 2);
        fields.get(4).expect(Der.SEQUENCE);
        Der key = fields.get(5);
        key.fields(2, 2).get(1).expect(Der.BIT_STRING);

        boolean isCa = false;
        AlternativeNames names = AlternativeNames.NONE;
        for (Der extension : extensions(fields.get(fields.size() - 1))) {
            List<Der> parts = extension.fields(2, 3);
            byte[] value = parts.get(parts.size() - 1).expect(Der.OCTET_STRING).content();
            switch (parts.get(0).identifier()) {
                case BASIC_CONSTRAINTS -> isCa = isCa(Der.sequence(value).children());
                case ALTERNATIVE_NAMES -> names = AlternativeNames.parse(Der.sequence(value));
                default -> {
                    // validation reads no other
                }
            }
        }
        return new UnverifiedCertificate(
                ByteBuffer.wrap(der),
                ByteBuffer.wrap(key.encoded()),
                time(validity.get(0)),
                time(validity.get(1)),
                isCa,
                names);
    }

    private static List<Der> extensions(Der lastField) throws CertificateParsingException {
        return lastField.tag() == EXTENSIONS ? Der.sequence(lastField.content()).children() : List.of();
    }

    private static boolean isCa(List<Der> constraints) {
        if (constraints.isEmpty() || constraints.get(0).tag() != BOOLEAN) {
            return false;
        }
        byte[] value = constraints.get(0).content();
        return value.length == 1 && value[0] != 0;
    }

    private static Instant time(Der time) throws CertificateParsingException {
        String text = time.text(StandardCharsets.US_ASCII);
        if (time.tag() == UTC_TIME) {
            text = (text.compareTo("50") < 0 ? "20" : "19") + text;
        } else {
            time.expect(GENERALIZED_TIME);
        }
        return OffsetDateTime.parse(text, TIME).toInstant();
    }
}
