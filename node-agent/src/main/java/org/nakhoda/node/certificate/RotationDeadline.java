package org.nakhoda.node.certificate;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The time at which a certificate is rotated: as with the kubelet, after 70 to 90 % of its lifetime. Nodes that joined together do not ask
 * together.
 */
final class RotationDeadline {
    private static final double EARLIEST = 0.7;
    private static final double SPREAD = 0.2;
    private static final int PARTS = 1000;

    private RotationDeadline() {}

    static Instant of(X509Certificate certificate, String node) {
        Instant begin = certificate.getNotBefore().toInstant();
        Duration life = Duration.between(begin, certificate.getNotAfter().toInstant());
        double share = EARLIEST + SPREAD * Math.floorMod(node.hashCode(), PARTS) / PARTS;
        return begin.plusMillis((long) (life.toMillis() * share));
    }

    /** Whether it is good for all of these names; they change with the node's address. */
    static boolean names(X509Certificate certificate, List<String> wanted) {
        try {
            Collection<List<?>> stated = certificate.getSubjectAlternativeNames();
            Set<String> names = new HashSet<>();
            if (stated != null) {
                stated.forEach(name -> names.add(name.get(1).toString()));
            }
            return names.containsAll(wanted);
        } catch (CertificateParsingException e) {
            return false;
        }
    }
}
