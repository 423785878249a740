package org.nakhoda.host.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** For which time a certificate has to be valid, for not being replaced now. */
record MinimumCertificateValidity(Instant from, Instant until) {
    static final Duration RENEW_BEFORE = Duration.ofDays(30);
    private static final Duration SPREAD = Duration.ofDays(10);

    /** Puts numbers that follow upon each other far apart, as those of {@code master-1} and {@code master-2} do. */
    private static final int GOLDEN = 0x9E3779B9;

    /**
     * Longer on one master than on another, by up to ten days: should something go wrong with what is renewed, it goes wrong on
     * one of them first.
     */
    static MinimumCertificateValidity of(Instant now, String node) {
        double share = (node.hashCode() * GOLDEN >>> 1) / (double) Integer.MAX_VALUE;
        return new MinimumCertificateValidity(
                now, now.plus(RENEW_BEFORE).plusSeconds((long) (SPREAD.toSeconds() * share)));
    }

    /** False also for one that was made while the clock was ahead. */
    boolean within(X509Certificate certificate) {
        return !certificate.getNotBefore().toInstant().isAfter(from)
                && until.isBefore(certificate.getNotAfter().toInstant());
    }
}
