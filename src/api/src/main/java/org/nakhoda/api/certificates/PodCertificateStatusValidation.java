package org.nakhoda.api.certificates;

import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.ConditionValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.UnverifiedCertificate;
import tools.jackson.databind.JsonNode;

/** What a signer may write: one final condition, and with {@code Issued} a certificate that matches the request. */
final class PodCertificateStatusValidation {
    private static final FieldPath STATUS = FieldPath.of("status");
    private static final FieldPath CONDITIONS = STATUS.child("conditions");
    private static final FieldPath CHAIN = STATUS.child("certificateChain");
    private static final List<String> OUTCOMES = List.of("Issued", "Denied", "Failed");
    private static final int MAX_CHAIN_BYTES = 100 << 10;
    private static final Duration REFRESH_MARGIN = Duration.ofMinutes(10);
    private static final String OMITTED = "<value omitted>";

    private PodCertificateStatusValidation() {}

    static void validate(JsonNode request, JsonNode old, FieldErrors errors) {
        JsonNode status = request.path("status");
        conditions(status.path("conditions"), errors);
        if (!errors.isEmpty() || ValueValidation.same(status, old.path("status"))) {
            return;
        }
        String outcome = status.path("conditions").path(0).path("type").asString("");
        if (!old.path("status").path("conditions").isEmpty()) {
            errors.invalid(STATUS, OMITTED, "is immutable after the request is issued, denied or failed");
        } else if (outcome.isEmpty()) {
            errors.invalid(STATUS, OMITTED, "may change only together with an Issued, Denied or Failed condition");
        } else if (outcome.equals("Issued")) {
            issued(request.path("spec"), status, errors);
        } else if (status.size() > 1) {
            errors.invalid(STATUS, OMITTED, "must have nothing but the condition if the request is denied or failed");
        }
    }

    private static void conditions(JsonNode conditions, FieldErrors errors) {
        ConditionValidation.validate(conditions, CONDITIONS, errors);
        for (int i = 0; i < conditions.size(); i++) {
            ValueValidation.oneOf(conditions.get(i), "type", OUTCOMES, CONDITIONS.index(i), errors);
            ValueValidation.oneOf(conditions.get(i), "status", List.of("True"), CONDITIONS.index(i), errors);
            if (i > 0) {
                errors.invalid(
                        CONDITIONS.index(i).child("type"),
                        conditions.get(i).path("type"),
                        "there may be only one condition");
            }
        }
    }

    private static void issued(JsonNode spec, JsonNode status, FieldErrors errors) {
        String chain = JsonTreeAccessors.text(status, "certificateChain");
        if (chain.length() > MAX_CHAIN_BYTES) {
            errors.tooLong(CHAIN, MAX_CHAIN_BYTES);
            return;
        }
        try {
            List<UnverifiedCertificate> certificates = new ArrayList<>();
            for (Pem.Block block : Pem.blocks(chain)) {
                certificates.add(UnverifiedCertificate.parse(block));
            }
            if (certificates.isEmpty()) {
                throw new CertificateException("there is no PEM block CERTIFICATE");
            }
            UnverifiedCertificate leaf = certificates.get(0);
            checkLeaf(leaf, spec);
            times(leaf, status, errors);
        } catch (CertificateException e) {
            errors.invalid(CHAIN, OMITTED, e.getMessage());
        }
    }

    private static void checkLeaf(UnverifiedCertificate leaf, JsonNode spec) throws CertificateException {
        PublicKey requested = CertificateRequest.parse(PodCertificateRequestStrategy.stubOf(spec))
                .publicKey();
        if (!ByteBuffer.wrap(requested.getEncoded()).equals(leaf.publicKey())) {
            throw new CertificateException("the leaf certificate was not issued for the requested public key");
        }
        Duration lifetime = Duration.between(leaf.notBefore(), leaf.notAfter());
        if (lifetime.compareTo(PodCertificateValidation.MIN_LIFETIME) < 0
                || lifetime.toSeconds() > spec.path("maxExpirationSeconds").asLong()) {
            throw new CertificateException(
                    "the leaf certificate's lifetime must be between 1 hour and spec.maxExpirationSeconds");
        }
        if (leaf.names().dns().stream().anyMatch(name -> ("." + name + ".").contains(".."))) {
            throw new CertificateException("a DNS name of the leaf certificate has an empty label");
        }
        if (!leaf.names().emails().stream().allMatch(name -> name.matches("[^@\\s]+@[^@\\s]+"))) {
            throw new CertificateException("an email address of the leaf certificate is malformed");
        }
    }

    private static void times(UnverifiedCertificate leaf, JsonNode status, FieldErrors errors) {
        Instant notBefore = leaf.notBefore();
        Instant notAfter = leaf.notAfter();
        time(status, "notBefore", notBefore::equals, "must be the leaf certificate's NotBefore", errors);
        time(status, "notAfter", notAfter::equals, "must be the leaf certificate's NotAfter", errors);
        time(
                status,
                "beginRefreshAt",
                at -> !at.isBefore(notBefore.plus(REFRESH_MARGIN)) && !at.isAfter(notAfter.minus(REFRESH_MARGIN)),
                "must be at least 10 minutes after notBefore and 10 minutes before notAfter",
                errors);
    }

    private static void time(
            JsonNode status, String field, Predicate<Instant> isValid, String rule, FieldErrors errors) {
        Instant time = ColumnFactories.instant(JsonTreeAccessors.text(status, field));
        if (time == null) {
            errors.required(STATUS.child(field), rule);
        } else if (!isValid.test(time)) {
            errors.invalid(STATUS.child(field), status.path(field), rule);
        }
    }
}
