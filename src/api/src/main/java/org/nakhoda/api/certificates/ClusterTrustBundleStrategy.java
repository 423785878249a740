package org.nakhoda.api.certificates;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.HashSet;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.SignerNames;
import org.nakhoda.api.validation.ValueValidation;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.UnverifiedCertificate;
import tools.jackson.databind.node.ObjectNode;

/** Validates ClusterTrustBundles. */
final class ClusterTrustBundleStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final FieldPath BUNDLE = SPEC.child("trustBundle");
    private static final int MAX_BYTES = 1 << 20;
    private static final String OMITTED = "<value omitted>";

    ClusterTrustBundleStrategy() {
        super(Scope.CLUSTER, Shape.PLAIN, NameValidation::pathSegment);
    }

    @Override
    public void validate(ObjectNode bundle, FieldErrors errors) {
        String signer = ClusterTrustBundleKind.signer(bundle);
        MetadataValidation.validate(bundle, false, SignerNames.trustBundleName(signer), errors);
        if (!signer.isEmpty()) {
            SignerNames.validate(bundle.path("spec"), SPEC, errors);
        }
    }

    @Override
    public void validateCreate(ObjectNode bundle, FieldErrors errors) {
        super.validateCreate(bundle, errors);
        certificates(pem(bundle), errors);
    }

    @Override
    public void validateUpdate(ObjectNode bundle, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(bundle, old, errors);
        ValueValidation.immutable(bundle.path("spec"), old.path("spec"), "signerName", SPEC, errors);
        if (!pem(bundle).equals(pem(old))) {
            certificates(pem(bundle), errors);
        }
    }

    private static String pem(ObjectNode bundle) {
        return JsonTreeAccessors.text(bundle, "spec", "trustBundle");
    }

    private static void certificates(String pem, FieldErrors errors) {
        if (pem.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            errors.tooLong(BUNDLE, MAX_BYTES);
            return;
        }
        Set<UnverifiedCertificate> seen = new HashSet<>();
        try {
            for (Pem.Block block : Pem.blocks(pem)) {
                UnverifiedCertificate certificate = UnverifiedCertificate.parse(block);
                if (!certificate.isCa()) {
                    throw new CertificateException("it is not a CA certificate");
                }
                if (!seen.add(certificate)) {
                    throw new CertificateException("it is a duplicate");
                }
            }
        } catch (CertificateException e) {
            errors.invalid(BUNDLE, OMITTED, "entry " + seen.size() + ": " + e.getMessage());
            return;
        }
        if (seen.isEmpty()) {
            errors.invalid(BUNDLE, OMITTED, "at least one trust anchor must be provided");
        }
    }
}
