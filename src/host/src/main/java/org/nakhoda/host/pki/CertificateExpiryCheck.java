package org.nakhoda.host.pki;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.api.x509.Pem;

/** Which certificates in a folder of keys will end before anybody renews them. */
public final class CertificateExpiryCheck {
    /** Nothing replaces an authority by itself, and whatever it has signed ends with it. */
    private static final Duration AUTHORITY = Duration.ofDays(365);

    /** Whoever renews the others has failed for days by then. */
    private static final Duration RENEWED = Duration.ofDays(15);

    private CertificateExpiryCheck() {}

    /** In words, for people; empty if all is well. */
    public static List<String> warnings(Path pki, Instant now) throws IOException, GeneralSecurityException {
        List<String> warnings = new ArrayList<>();
        for (var entry : certificates(pki).entrySet()) {
            Instant end = entry.getValue().getNotAfter().toInstant();
            boolean authority = entry.getValue().getBasicConstraints() >= 0;
            if (end.isBefore(now.plus(authority ? AUTHORITY : RENEWED))) {
                warnings.add(warning(entry.getKey(), authority, end, now));
            }
        }
        return warnings;
    }

    private static SortedMap<Path, X509Certificate> certificates(Path pki)
            throws IOException, GeneralSecurityException {
        List<Path> files;
        try (Stream<Path> all = Files.list(pki)) {
            files = all.filter(file -> file.toString().endsWith(".crt")).toList();
        }
        SortedMap<Path, X509Certificate> found = new TreeMap<>();
        for (Path file : files) {
            found.put(file, Pem.certificate(Files.readString(file)));
        }
        KeyStores stores = new KeyStores(pki, Clock.systemUTC());
        stores.shown().ifPresent(certificate -> found.put(stores.keyStore(), certificate));
        return found;
    }

    private static String warning(Path file, boolean authority, Instant end, Instant now) {
        return (authority ? "the CA certificate " : "the certificate ")
                + file
                + (end.isBefore(now) ? " expired on " : " expires on ")
                + LocalDate.ofInstant(end, ZoneOffset.UTC)
                + (authority
                        ? ", which invalidates every certificate that it signed; it is not renewed" + " automatically"
                        : " and has not been renewed; check the logs");
    }
}
