package org.nakhoda.api.validation;

import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The names of certificate signers, such as {@code example.com/signer}, and the names that derive from them. */
public final class SignerNames {
    private static final int MAX_LENGTH = 571;

    private SignerNames() {}

    /** A required field {@code signerName}. */
    public static void validate(JsonNode parent, FieldPath path, FieldErrors errors) {
        if (!ValueValidation.required(parent, "signerName", path, errors)) {
            return;
        }
        String name = parent.path("signerName").asString("");
        String error = syntaxError(name);
        if (error != null) {
            errors.invalid(path.child("signerName"), name, error);
        } else if (name.length() > MAX_LENGTH) {
            errors.tooLong(path.child("signerName"), MAX_LENGTH);
        }
    }

    private static String syntaxError(String name) {
        String[] parts = name.split("/", -1);
        if (parts.length != 2) {
            return "must be a fully qualified domain and path of the form 'example.com/signer-name'";
        }
        if (NameValidation.subdomain(parts[0]) != null
                || !parts[0].contains(".")
                || !eachPart(parts[0], NameValidation::label)) {
            return "should be a domain with at least two segments separated by dots";
        }
        return eachPart(parts[1], NameValidation::subdomain) ? null : "path must be a lowercase RFC 1123 subdomain";
    }

    private static boolean eachPart(String dotted, NameValidation.Rule rule) {
        return Stream.of(dotted.split("\\.", -1)).allMatch(part -> rule.fault(part) == null);
    }

    public static boolean belongsToKubernetes(String signer) {
        String domain = signer.split("/", 2)[0];
        return domain.equals("kubernetes.io") || domain.endsWith(".kubernetes.io");
    }

    /** What the names of a signer's ClusterTrustBundles start with. */
    public static String trustBundlePrefix(String signer) {
        return signer.replace('/', ':') + ":";
    }

    /** @param signer empty for a bundle that belongs to no signer */
    public static NameValidation.Rule trustBundleName(String signer) {
        if (signer.isEmpty()) {
            return name -> name.contains(":")
                    ? "must not contain ':' unless spec.signerName is set"
                    : NameValidation.subdomain(name);
        }
        String prefix = trustBundlePrefix(signer);
        return name -> name.startsWith(prefix)
                ? NameValidation.subdomain(name.substring(prefix.length()))
                : "must start with \"" + prefix + "\", which derives from spec.signerName";
    }
}
