package org.nakhoda.node.certificate;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.host.certificate.CertificateDeniedException;
import org.nakhoda.host.certificate.CertificateFiles;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.certificate.NodeCertificateType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rotates the node's certificates. It requests a new one, with a new key, for one that is missing, is not for the node's current address, is
 * from the wrong CA or will soon expire. While that does not succeed the old one stays in use.
 */
public final class NodeCertificateManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCertificateManager.class);
    /** Also for clocks that jump, and for files that somebody else renews. */
    private static final Duration LOOK = Duration.ofMinutes(10);

    private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
    private static final Duration LAST_RETRY = Duration.ofMinutes(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final String node;
    private final List<ManagedCertificate> all;
    private final CertificateRequestWithKey.Requests requests;
    private final InstantSource clock;
    private final Map<NodeCertificateType, X509Certificate> inUse = new ConcurrentHashMap<>();
    private final Map<NodeCertificateType, Long> failures = new ConcurrentHashMap<>();
    private final Thread loop = new Thread(this::run, "certificates");
    private volatile boolean closed;

    /** Who uses a certificate and has to be told that there is another. */
    public interface RenewalListener {
        void renewed() throws IOException;
    }

    /** Finds the CA that should have signed a certificate. */
    public interface Issuer {
        /** Accepts whichever CA has signed. */
        Issuer ANY = Optional::empty;

        /** @return empty if any will do */
        Optional<X509Certificate> expected() throws IOException, GeneralSecurityException;
    }

    /** @param names under which the node is reached; none for a client's certificate */
    public record ManagedCertificate(
            NodeCertificateType kind,
            CertificateFiles files,
            List<String> names,
            Issuer issuer,
            RenewalListener user) {}

    public NodeCertificateManager(
            String node,
            List<ManagedCertificate> all,
            CertificateRequestWithKey.Requests requests,
            InstantSource clock) {
        this.node = node;
        this.all = List.copyOf(all);
        this.requests = requests;
        this.clock = clock;
        all.forEach(kept -> failures.put(kept.kind(), 0L));
        loop.setDaemon(true);
    }

    /** The node has to be registered: its serving certificate is for the addresses that the cluster knows of it. */
    public void start() {
        loop.start();
    }

    /** Of those that are in use. */
    public Map<NodeCertificateType, Instant> ends() {
        Map<NodeCertificateType, Instant> ends = new EnumMap<>(NodeCertificateType.class);
        inUse.forEach(
                (kind, certificate) -> ends.put(kind, certificate.getNotAfter().toInstant()));
        return ends;
    }

    /** How often a renewal has failed. */
    public Map<NodeCertificateType, Long> failures() {
        return Map.copyOf(failures);
    }

    private void run() {
        Duration retry = FIRST_RETRY;
        try {
            while (!closed) {
                boolean well = true;
                for (ManagedCertificate kept : all) {
                    well &= attend(kept);
                }
                Thread.sleep((well ? LOOK : retry).toMillis());
                Duration doubled = retry.multipliedBy(2);
                retry = well ? FIRST_RETRY : doubled.compareTo(LAST_RETRY) < 0 ? doubled : LAST_RETRY;
            }
        } catch (InterruptedException e) {
            LOG.debug("Stopped certificate rotation");
        }
    }

    /** @return false if it has to be tried again soon */
    boolean attend(ManagedCertificate kept) throws InterruptedException {
        try {
            Optional<X509Certificate> present = kept.files().current();
            present.ifPresent(atStart -> inUse.putIfAbsent(kept.kind(), atStart));
            if (present.isPresent() && serves(present.get(), kept)) {
                take(kept, present.get());
                if (isSignedBy(kept.issuer().expected(), present.get())) {
                    return true;
                }
            }
            kept.files()
                    .replace(CertificateRequestWithKey.of(kept.kind(), node, kept.names())
                            .place(requests, TIMEOUT));
            kept.user().renewed();
            inUse.put(kept.kind(), kept.files().current().orElseThrow());
            LOG.info("Obtained a new certificate {}", kept.files().certificate());
            return true;
        } catch (IOException | GeneralSecurityException | CertificateDeniedException e) {
            failures.merge(kept.kind(), 1L, Long::sum);
            if (!closed) {
                LOG.warn(
                        "Failed to renew the certificate {}, retrying: {}",
                        kept.files().certificate(),
                        e.getMessage());
            }
            return false;
        }
    }

    /** On a master's machine the launcher renews it, too, where it finds that it has to. */
    private void take(ManagedCertificate kept, X509Certificate present) throws IOException {
        X509Certificate before = inUse.put(kept.kind(), present);
        if (before != null && !before.equals(present)) {
            kept.user().renewed();
            LOG.info(
                    "Certificate {} was renewed by another process",
                    kept.files().certificate());
        }
    }

    private boolean serves(X509Certificate certificate, ManagedCertificate kept) {
        Instant now = clock.instant();
        return now.isBefore(RotationDeadline.of(certificate, node))
                && RotationDeadline.names(certificate, kept.names());
    }

    private static boolean isSignedBy(Optional<X509Certificate> issuer, X509Certificate certificate) {
        try {
            if (issuer.isPresent()) {
                certificate.verify(issuer.get().getPublicKey());
            }
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
        loop.interrupt();
    }
}
