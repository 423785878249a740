package org.nakhoda.api.certificates;

import java.time.Duration;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.api.validation.SignerNames;
import tools.jackson.databind.JsonNode;

/** The rules that a {@code podCertificate} volume source and a PodCertificateRequest share. */
public final class PodCertificateValidation {
    static final Duration MIN_LIFETIME = Duration.ofHours(1);
    static final Duration DEFAULT_LIFETIME = Duration.ofDays(1);
    private static final Duration MAX_LIFETIME = Duration.ofDays(91);

    private PodCertificateValidation() {}

    /** @param annotations the name of the field that has the annotations for the signer */
    public static void validate(JsonNode parent, String annotations, FieldPath path, FieldErrors errors) {
        SignerNames.validate(parent, path, errors);
        Duration longest = SignerNames.belongsToKubernetes(JsonTreeAccessors.text(parent, "signerName"))
                ? DEFAULT_LIFETIME
                : MAX_LIFETIME;
        JsonNode seconds = parent.path("maxExpirationSeconds");
        if (seconds.isNumber()
                && (seconds.asLong() < MIN_LIFETIME.toSeconds() || seconds.asLong() > longest.toSeconds())) {
            String limit = seconds.asLong() > longest.toSeconds()
                    ? "<= " + longest.toSeconds()
                    : ">= " + MIN_LIFETIME.toSeconds();
            errors.invalid(
                    path.child("maxExpirationSeconds"), seconds, "if provided, maxExpirationSeconds must be " + limit);
        }
        MetadataValidation.annotations(parent.path(annotations), path.child(annotations), errors);
        for (String key : parent.path(annotations).propertyNames()) {
            if (!key.contains("/")) {
                errors.invalid(path.child(annotations), key, "must be a domain-prefixed key, such as example.com/name");
            }
        }
    }
}
