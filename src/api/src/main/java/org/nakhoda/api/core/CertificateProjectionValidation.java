package org.nakhoda.api.core;

import java.util.List;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.certificates.PodCertificateValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.SignerNames;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;

/** Validates the {@code clusterTrustBundle} and {@code podCertificate} sources of a projected volume. */
final class CertificateProjectionValidation {
    static final List<String> CERTIFICATE_FILES = List.of("credentialBundlePath", "keyPath", "certificateChainPath");
    private static final List<String> KEY_TYPES =
            List.of("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519");

    private CertificateProjectionValidation() {}

    static void trustBundle(JsonNode source, FieldPath path, FieldErrors errors) {
        if (source.has("name") && source.has("signerName")) {
            errors.invalid(path, source, "only one of name and signerName may be used");
        } else if (source.has("name")) {
            bundleName(source, path, errors);
        } else if (source.has("signerName")) {
            SignerNames.validate(source, path, errors);
            SelectorValidation.selector(source.path("labelSelector"), path.child("labelSelector"), errors);
        } else {
            errors.required(path, "either name or signerName must be specified");
        }
        ValueValidation.required(source, "path", path, errors);
        file(source, "path", path, errors);
    }

    private static void bundleName(JsonNode source, FieldPath path, FieldErrors errors) {
        ValueValidation.required(source, "name", path, errors);
        String name = JsonTreeAccessors.text(source, "name");
        String signer = name.substring(0, Math.max(0, name.lastIndexOf(':'))).replace(':', '/');
        String error = SignerNames.trustBundleName(signer).fault(name);
        if (error != null) {
            errors.invalid(path.child("name"), name, "is not the name of a ClusterTrustBundle: " + error);
        }
        if (source.has("labelSelector")) {
            errors.invalid(
                    path.child("labelSelector"), source.path("labelSelector"), "must be unset if name is specified");
        }
    }

    static void podCertificate(JsonNode source, FieldPath path, FieldErrors errors) {
        PodCertificateValidation.validate(source, "userAnnotations", path, errors);
        if (!KEY_TYPES.contains(JsonTreeAccessors.text(source, "keyType"))) {
            errors.notSupported(
                    path.child("keyType"), ColumnFactories.node(JsonTreeAccessors.text(source, "keyType")), KEY_TYPES);
        }
        CERTIFICATE_FILES.forEach(field -> file(source, field, path, errors));
        if (CERTIFICATE_FILES.stream().noneMatch(source::has)) {
            errors.required(path, "specify at least one of " + String.join(", ", CERTIFICATE_FILES));
        }
    }

    private static void file(JsonNode source, String field, FieldPath path, FieldErrors errors) {
        VolumeValidation.localPath(source.path(field), path.child(field), errors);
        String file = JsonTreeAccessors.text(source, field);
        if (file.startsWith("..") && !file.startsWith("../")) {
            errors.invalid(path.child(field), file, "must not start with '..'");
        }
    }
}
