package org.nakhoda.api.revocation;

import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.Subject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What identifies a client certificate for revocation.
 *
 * @param serialNumber in the form of {@link #serialNumber(String)}
 */
public record CertificateId(String serialNumber, String user, Instant notBefore) {
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{1,64}");

    /** Empty if the subject is malformed or ambiguous. Such a certificate authenticates nobody. */
    public static Optional<CertificateId> ifReadable(X509Certificate certificate) {
        try {
            return Optional.of(new CertificateId(
                    serialNumber(certificate),
                    Subject.of(certificate).commonName(),
                    certificate.getNotBefore().toInstant()));
        } catch (CertificateParsingException e) {
            return Optional.empty();
        }
    }

    public static String serialNumber(X509Certificate certificate) {
        return certificate.getSerialNumber().abs().toString(16);
    }

    /**
     * Normalizes a hexadecimal serial number, as OpenSSL or a browser prints it, to lower case without separators and leading zeros.
     *
     * @return empty if the text is not one
     */
    public static Optional<String> serialNumber(String text) {
        String digits = text.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^(serial=|0x)", "")
                .replace(":", "");
        return HEX.matcher(digits).matches() ? Optional.of(new BigInteger(digits, 16).toString(16)) : Optional.empty();
    }

    public ObjectNode json() {
        return Json.object().put("serialNumber", serialNumber).put("user", user).put("notBefore", notBefore.toString());
    }

    /** Reads what {@link #json} wrote. Empty for a missing node: earlier releases write none. */
    public static Optional<CertificateId> read(JsonNode json) {
        return json.isObject()
                ? Optional.of(new CertificateId(
                        JsonTreeAccessors.text(json, "serialNumber"),
                        JsonTreeAccessors.text(json, "user"),
                        Instant.parse(JsonTreeAccessors.text(json, "notBefore"))))
                : Optional.empty();
    }
}
