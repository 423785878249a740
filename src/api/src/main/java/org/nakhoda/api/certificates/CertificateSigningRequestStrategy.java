package org.nakhoda.api.certificates;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.SignerNames;
import org.nakhoda.api.validation.ValueValidation;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.UnverifiedCertificate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What is special about requests for certificates. Their specification never changes; approving, denying and signing are
 * writes of subresources. Who asks is written into a new request by the API server, from the caller's identity.
 */
public final class CertificateSigningRequestStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final String LEGACY_SIGNER = "kubernetes.io/legacy-unknown";
    private static final int LEAST_SECONDS = 600;
    private static final Set<String> USAGES = Set.of(
            "any",
            "cert sign",
            "client auth",
            "code signing",
            "content commitment",
            "crl sign",
            "data encipherment",
            "decipher only",
            "digital signature",
            "email protection",
            "encipher only",
            "ipsec end system",
            "ipsec tunnel",
            "ipsec user",
            "key agreement",
            "key encipherment",
            "microsoft sgc",
            "netscape sgc",
            "ocsp signing",
            "s/mime",
            "server auth",
            "signing",
            "timestamping");

    CertificateSigningRequestStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::pathSegment);
    }

    @Override
    public void validate(ObjectNode request, FieldErrors errors) {
        super.validate(request, errors);
        JsonNode spec = request.path("spec");
        try {
            CertificateRequest.parse(JsonTreeAccessors.text(spec, "request"));
        } catch (CertificateParsingException e) {
            errors.invalid(SPEC.child("request"), spec.path("request"), e.getMessage());
        }
        if (ValueValidation.required(spec, "usages", SPEC, errors)) {
            Set<String> seen = new HashSet<>();
            int index = 0;
            for (JsonNode usage : spec.path("usages")) {
                FieldPath at = SPEC.child("usages").index(index++);
                if (!USAGES.contains(usage.asString(""))) {
                    errors.notSupported(at, usage, USAGES);
                } else if (!seen.add(usage.asString(""))) {
                    errors.duplicate(at, usage);
                }
            }
        }
        if (JsonTreeAccessors.text(spec, "signerName").equals(LEGACY_SIGNER)) {
            errors.invalid(
                    SPEC.child("signerName"),
                    LEGACY_SIGNER,
                    "the legacy signerName is not allowed via this API version");
        }
        SignerNames.validate(spec, SPEC, errors);
        if (JsonTreeAccessors.number(spec, "expirationSeconds", LEAST_SECONDS) < LEAST_SECONDS) {
            errors.invalid(
                    SPEC.child("expirationSeconds"),
                    spec.path("expirationSeconds"),
                    "may not specify a duration less than " + LEAST_SECONDS + " seconds (10 minutes)");
        }
    }

    private static void certificates(String field, FieldPath path, FieldErrors errors) {
        try {
            List<Pem.Block> blocks = Pem.blocks(Pem.ofField(field));
            if (blocks.isEmpty()) {
                throw new CertificateParsingException("must contain at least one CERTIFICATE PEM block");
            }
            for (Pem.Block block : blocks) {
                UnverifiedCertificate.parse(block);
            }
        } catch (CertificateException e) {
            errors.invalid(path, "<certificate data>", e.getMessage());
        }
    }

    /** Nothing but metadata. */
    @Override
    public void prepareForUpdate(ObjectNode request, ObjectNode old) {
        super.prepareForUpdate(request, old);
        JsonTreeAccessors.carry(old, request, "spec");
    }

    /** Everything but the verdicts, which only the approval subresource writes. */
    @Override
    public void prepareForStatusUpdate(ObjectNode request, ObjectNode old, Instant now) {
        super.prepareForStatusUpdate(request, old, now);
        ArrayNode conditions = Json.array();
        for (ObjectNode condition : JsonTreeAccessors.objects(old.path("status"), "conditions")) {
            if (CertificateConditions.VERDICTS.contains(JsonTreeAccessors.text(condition, "type"))) {
                conditions.add(condition);
            }
        }
        for (ObjectNode condition : JsonTreeAccessors.objects(request.path("status"), "conditions")) {
            if (!CertificateConditions.VERDICTS.contains(JsonTreeAccessors.text(condition, "type"))) {
                conditions.add(condition);
            }
        }
        if (!conditions.isEmpty()) {
            JsonTreeAccessors.child(request, "status").set("conditions", conditions);
        }
    }

    @Override
    public void validateStatusUpdate(ObjectNode request, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(request, old, errors);
        CertificateConditions.validate(request, errors);
        CertificateConditions.kept(request, old, Set.of("Failed"), errors);
        JsonNode certificate = request.path("status").path("certificate");
        FieldPath path = FieldPath.of("status").child("certificate");
        String before = JsonTreeAccessors.text(old, "status", "certificate");
        if (!before.isEmpty() && !before.equals(certificate.asString(""))) {
            errors.forbidden(path, "updates may not change or remove a certificate");
        } else if (!before.equals(certificate.asString(""))) {
            certificates(certificate.asString(""), path, errors);
        }
    }

    /**
     * The state after a write of the approval subresource: the conditions of {@code wanted}, everything else as it was.
     */
    public ObjectNode approved(ObjectNode wanted, ObjectNode old, Instant now) {
        ObjectNode request = old.deepCopy();
        JsonNode conditions = wanted.path("status").path("conditions");
        if (conditions.isEmpty()) {
            JsonTreeAccessors.child(request, "status").remove("conditions");
        } else {
            JsonTreeAccessors.child(request, "status").set("conditions", conditions.deepCopy());
        }
        CertificateConditions.complete(request, old, now);
        return request;
    }

    /** What a write of the approval subresource may do: add a verdict, and never take one back. */
    public void validateApproval(ObjectNode request, ObjectNode old, FieldErrors errors) {
        CertificateConditions.validate(request, errors);
        CertificateConditions.kept(request, old, Set.of("Approved", "Denied", "Failed"), errors);
    }
}
