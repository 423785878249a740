package org.nakhoda.apiserver.security.revocation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the inventory in step with the client certificates in this master's pki directory. The launcher issues them with the CA's key,
 * also while no API server runs, so they are recorded afterwards.
 */
public final class LocalCertificateRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCertificateRecorder.class);

    private static final List<String> FILES =
            List.of("admin", "apiserver-kubelet-client", "controller-manager", "kubelet-client", "master", "scheduler");

    /** How far the launcher back-dates notBefore. */
    private static final Duration BACK_DATING = Duration.ofHours(1);

    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** Unchanged files are compared with the inventory only on every so many passes. This is also the retry interval. */
    private static final int PASSES_PER_RESYNC = 10;

    private final CertificateInventoryStore records;
    private final Path pki;
    private final String master;
    private final InstantSource clock;
    private final BackgroundLoop loop;

    // Used by the loop only.
    private Map<String, String> lastRead = Map.of();
    private long passes;

    /** @param executor for tasks that may wait */
    public LocalCertificateRecorder(
            CertificateInventoryStore records, Path pki, String master, InstantSource clock, Executor executor) {
        this.records = records;
        this.pki = pki;
        this.master = master;
        this.clock = clock;
        this.loop = new BackgroundLoop("master certificate recording", executor, this::sync);
    }

    public void start(ScheduledExecutorService timer) {
        loop.tick(timer, PERIOD);
        loop.wake();
    }

    private void sync() {
        try {
            Map<String, String> files = read();
            if ((++passes % PASSES_PER_RESYNC == 0 || !files.equals(lastRead)) && records.isMember(master)) {
                lastRead = files;
                record(files);
            }
        } catch (IOException | CertificateException | ApiException e) {
            // Expected without a leader, and with a leader of an earlier release.
            LOG.debug("Failed to record the certificates in {}, retrying: {}", pki, e.getMessage());
        }
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String file : FILES) {
            Path path = pki.resolve(file + ".crt");
            if (Files.exists(path)) {
                files.put(file, Files.readString(path));
            }
        }
        return files;
    }

    private void record(Map<String, String> files) throws CertificateException {
        Set<String> present = new HashSet<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            X509Certificate certificate = Pem.certificate(file.getValue());
            String serialNumber = CertificateId.serialNumber(certificate);
            present.add(serialNumber);
            Optional<IssuedCertificate> known = records.issued(serialNumber);
            if (known.isPresent()
                    && known.get().inUse()
                    && records.isMember(known.get().master())) {
                continue;
            }
            Instant now = clock.instant();
            if (certificate.getNotAfter().toInstant().isAfter(now)) {
                Instant issuedAt = Collections.min(
                        List.of(now, certificate.getNotBefore().toInstant().plus(BACK_DATING)));
                records.put(known.orElse(IssuedCertificate.of(certificate, issuedAt, ""))
                        .usedBy(master, file.getKey()));
            }
        }
        for (IssuedCertificate entry : records.inUse()) {
            if (entry.master().equals(master) && !present.contains(entry.serialNumber())) {
                records.put(entry.unused());
            }
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
