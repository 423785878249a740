package org.nakhoda.api.certificates;

import java.security.cert.CertificateParsingException;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import org.nakhoda.api.x509.CertificateRequest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates PodCertificateRequests. The spec is immutable, and the signer writes the status once. */
final class PodCertificateRequestStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final String STUB = "stubPKCS10Request";
    private static final int MAX_STUB_BYTES = 10 << 10;
    private static final int MAX_UID_LENGTH = 128;
    private static final Set<Integer> RSA_BITS = Set.of(3072, 4096);

    PodCertificateRequestStrategy() {
        super(Shape.STATUS);
    }

    @Override
    public void setDefaults(ObjectNode request) {
        JsonTreeAccessors.defaultNumber(
                JsonTreeAccessors.child(request, "spec"),
                "maxExpirationSeconds",
                PodCertificateValidation.DEFAULT_LIFETIME.toSeconds());
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void validateCreate(ObjectNode request, FieldErrors errors) {
        super.validateCreate(request, errors);
        JsonNode spec = request.path("spec");
        PodCertificateValidation.validate(spec, "unverifiedUserAnnotations", SPEC, errors);
        reference(spec, "podName", "podUID", errors);
        reference(spec, "serviceAccountName", "serviceAccountUID", errors);
        reference(spec, "nodeName", "nodeUID", errors);
        stub(spec, errors);
    }

    private static void reference(JsonNode spec, String nameField, String uidField, FieldErrors errors) {
        String name = JsonTreeAccessors.text(spec, nameField);
        String error = NameValidation.subdomain(name);
        if (error != null) {
            errors.invalid(SPEC.child(nameField), name, error);
        }
        String uid = JsonTreeAccessors.text(spec, uidField);
        if (uid.isEmpty()) {
            errors.invalid(SPEC.child(uidField), uid, "must not be empty");
        } else if (uid.length() > MAX_UID_LENGTH) {
            errors.tooLong(SPEC.child(uidField), MAX_UID_LENGTH);
        }
    }

    private static void stub(JsonNode spec, FieldErrors errors) {
        byte[] der = stubOf(spec);
        if (der.length == 0) {
            errors.invalid(SPEC, "", STUB + " must be set");
        } else if (der.length > MAX_STUB_BYTES) {
            errors.tooLong(SPEC.child(STUB), MAX_STUB_BYTES);
        } else {
            try {
                if (CertificateRequest.parse(der).publicKey() instanceof RSAPublicKey rsa
                        && !RSA_BITS.contains(rsa.getModulus().bitLength())) {
                    errors.invalid(
                            SPEC.child(STUB),
                            rsa.getModulus().bitLength() + "-bit modulus",
                            "an RSA key must have 3072 or 4096 bits");
                }
            } catch (CertificateParsingException e) {
                errors.invalid(
                        SPEC.child(STUB), "<value omitted>", "must be a valid PKCS #10 request: " + e.getMessage());
            }
        }
    }

    static byte[] stubOf(JsonNode spec) {
        return Base64.getMimeDecoder().decode(JsonTreeAccessors.text(spec, STUB));
    }

    @Override
    public void validateUpdate(ObjectNode request, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(request, old, errors);
        ValueValidation.immutable(request, old, "spec", FieldPath.ROOT, errors);
    }

    @Override
    public void validateStatusUpdate(ObjectNode request, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(request, old, errors);
        PodCertificateStatusValidation.validate(request, old, errors);
    }
}
