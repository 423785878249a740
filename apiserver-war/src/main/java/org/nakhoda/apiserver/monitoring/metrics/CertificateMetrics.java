package org.nakhoda.apiserver.monitoring.metrics;

import io.prometheus.metrics.core.metrics.Gauge;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.Optional;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.metrics.MetricRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** When the certificates and CAs in a master's {@code pki} directory expire. */
public final class CertificateMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateMetrics.class);

    private CertificateMetrics() {}

    public static void register(MetricRegistry registry, Path pki) {
        Gauge expiry = registry.gauge(
                "nakhoda_certificate_expiration_timestamp_seconds",
                "When a certificate of this master expires, in seconds since the Unix epoch.",
                "file");
        registry.beforeScrape("certificates", () -> {
            expiry.clear();
            try (DirectoryStream<Path> files = Files.newDirectoryStream(pki, "*.crt")) {
                files.forEach(file -> expiry(file)
                        .ifPresent(end -> expiry.labelValues(file.getFileName().toString())
                                .set((double) end.getEpochSecond())));
            } catch (IOException e) {
                LOG.debug("Failed to list the certificates in {}: {}", pki, e.toString());
            }
        });
    }

    private static Optional<Instant> expiry(Path file) {
        try {
            return Optional.of(
                    Pem.certificate(Files.readString(file)).getNotAfter().toInstant());
        } catch (IOException | CertificateException e) {
            LOG.debug("Failed to read the certificate {}: {}", file, e.toString());
            return Optional.empty();
        }
    }
}
