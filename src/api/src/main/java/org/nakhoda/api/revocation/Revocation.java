package org.nakhoda.api.revocation;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.masters.MasterKind;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A CertificateRevocation: of one certificate by its serial number, or of all that were issued to a user until {@code revokedAt}.
 * The object's name follows from what it revokes, so checking a certificate takes two lookups by name.
 *
 * @param serialNumber empty if it revokes by user
 * @param user empty if it revokes by serial number
 * @param expiresAt when all certificates that it covers have expired
 */
public record Revocation(String serialNumber, String user, String reason, Instant revokedAt, Instant expiresAt) {
    /** Longer than any certificate that the cluster issues is valid. */
    public static final Duration DEFAULT_LIFETIME = Duration.ofDays(366);

    /** A request that was authenticated before a revocation may still be processed for this long after it. */
    private static final Duration IN_FLIGHT = Duration.ofMinutes(1);

    private static final int NAME_HASH_BYTES = 16;

    /** Looks up stored objects by name. */
    public interface Lookup {
        Optional<Revocation> revocation(String name);

        Optional<IssuedCertificate> issued(String serialNumber);
    }

    /** The revocation that covers a certificate, if any. */
    public static Optional<Revocation> covering(CertificateId certificate, Lookup lookup) {
        return lookup.revocation(nameOfSerial(certificate.serialNumber()))
                .or(() -> lookup.revocation(nameOfUser(certificate.user()))
                        .filter(revocation -> revocation.covers(certificate, lookup)));
    }

    /**
     * Signers back-date notBefore, so only the inventory can tell that a certificate is newer than a recent revocation. One that is
     * not in the inventory counts as issued at its notBefore. What a master is using is exempt until the master replaces it.
     */
    private boolean covers(CertificateId certificate, Lookup lookup) {
        return lookup.issued(certificate.serialNumber())
                .map(issued -> !issued.inUse()
                        && (issued.isRenewal()
                                ? coversRenewalAt(issued.issuedAt())
                                : !issued.issuedAt().isAfter(revokedAt)))
                .orElseGet(() -> !certificate.notBefore().isAfter(revokedAt));
    }

    /** Whether a request that the user made at this time may have been authenticated with a revoked certificate. */
    public boolean coversRenewalAt(Instant time) {
        return !time.isAfter(revokedAt.plus(IN_FLIGHT));
    }

    public static String nameOfSerial(String serialNumber) {
        return "serial-" + serialNumber;
    }

    /** User names may contain characters that object names may not, so the name has a hash. */
    public static String nameOfUser(String user) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(user.getBytes(StandardCharsets.UTF_8));
            return "user-" + HexFormat.of().formatHex(hash, 0, NAME_HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    public String name() {
        return user.isEmpty() ? nameOfSerial(serialNumber) : nameOfUser(user);
    }

    /** @param object a stored CertificateRevocation */
    public static Revocation read(JsonNode object) {
        JsonNode spec = object.path("spec");
        return new Revocation(
                JsonTreeAccessors.text(spec, "serialNumber"),
                JsonTreeAccessors.text(spec, "user"),
                JsonTreeAccessors.text(spec, "reason"),
                ColumnFactories.instant(JsonTreeAccessors.text(spec, "revokedAt")),
                ColumnFactories.instant(JsonTreeAccessors.text(spec, "expiresAt")));
    }

    /**
     * An object to create. The API server fills in the times.
     *
     * @param notAfter of the certificate, if the caller has it
     */
    public static ObjectNode ofSerial(String serialNumber, Optional<Instant> notAfter, String reason) {
        ObjectNode object = object(nameOfSerial(serialNumber), reason);
        ObjectNode spec = object.withObject("/spec").put("serialNumber", serialNumber);
        notAfter.ifPresent(time -> spec.put("expiresAt", time.toString()));
        return object;
    }

    /** An object to create, or to replace an earlier one with. The API server fills in the times. */
    public static ObjectNode ofUser(String user, String reason) {
        ObjectNode object = object(nameOfUser(user), reason);
        object.withObject("/spec").put("user", user);
        return object;
    }

    private static ObjectNode object(String name, String reason) {
        ObjectNode object =
                Json.object().put("apiVersion", MasterKind.GROUP + "/v1").put("kind", RevocationKind.KIND);
        object.putObject("metadata").put("name", name);
        if (!reason.isEmpty()) {
            object.putObject("spec").put("reason", reason);
        }
        return object;
    }
}
