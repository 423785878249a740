package org.nakhoda.api.revocation;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.x509.Subject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An entry of the inventory of client certificates. The object's name is the serial number.
 *
 * @param issuedAt unlike the certificate's notBefore, this is not back-dated
 * @param requester who created the CertificateSigningRequest; empty for a certificate that a master issued to itself
 * @param master in whose pki directory it is or was; empty if in none
 * @param file its base name in that directory
 * @param inUse whether it is still in that directory
 */
public record IssuedCertificate(
        String serialNumber,
        String user,
        List<String> groups,
        Instant issuedAt,
        Instant notAfter,
        String requester,
        String master,
        String file,
        boolean inUse) {

    public static IssuedCertificate of(X509Certificate certificate, Instant issuedAt, String requester)
            throws CertificateParsingException {
        Subject subject = Subject.of(certificate);
        return new IssuedCertificate(
                CertificateId.serialNumber(certificate),
                subject.commonName(),
                subject.organizations(),
                issuedAt,
                certificate.getNotAfter().toInstant(),
                requester,
                "",
                "",
                false);
    }

    /** @param object a valid IssuedCertificate */
    public static IssuedCertificate read(JsonNode object) {
        JsonNode spec = object.path("spec");
        return new IssuedCertificate(
                ColumnFactories.name(object),
                JsonTreeAccessors.text(spec, "user"),
                spec.path("groups")
                        .valueStream()
                        .map(group -> group.asString(""))
                        .toList(),
                ColumnFactories.instant(JsonTreeAccessors.text(spec, "issuedAt")),
                ColumnFactories.instant(JsonTreeAccessors.text(spec, "notAfter")),
                JsonTreeAccessors.text(spec, "requester"),
                JsonTreeAccessors.text(spec, "master"),
                JsonTreeAccessors.text(spec, "file"),
                JsonTreeAccessors.flag(spec, "inUse"));
    }

    public IssuedCertificate usedBy(String masterName, String fileName) {
        return new IssuedCertificate(
                serialNumber, user, groups, issuedAt, notAfter, requester, masterName, fileName, true);
    }

    public IssuedCertificate unused() {
        return new IssuedCertificate(serialNumber, user, groups, issuedAt, notAfter, requester, master, file, false);
    }

    /** Whether its user requested it, so that it is only as trustworthy as the credential which that user had. */
    public boolean isRenewal() {
        return requester.equals(user);
    }

    public ObjectNode json() {
        ObjectNode object =
                Json.object().put("apiVersion", MasterKind.GROUP + "/v1").put("kind", IssuedCertificateKind.KIND);
        object.putObject("metadata").put("name", serialNumber);
        ObjectNode spec = object.putObject("spec")
                .put("user", user)
                .put("issuedAt", issuedAt.toString())
                .put("notAfter", notAfter.toString());
        groups.forEach(spec.withArray("groups")::add);
        if (!requester.isEmpty()) {
            spec.put("requester", requester);
        }
        if (!master.isEmpty()) {
            spec.put("master", master).put("file", file).put("inUse", inUse);
        }
        return object;
    }
}
