package org.nakhoda.apiserver.security.revocation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.apiserver.background.BackgroundLoop;

/**
 * The leader's task that deletes expired entries and revocations, and bounds the inventory, which nodes and join tokens can add to. A
 * certificate whose entry was dropped can still be revoked by its user, its serial number or its file.
 */
public final class CertificateInventoryCleanup {
    static final int MAX_PER_USER = 32;
    static final int MAX_OF_NODES = 20_000;

    private static final int ENTRIES_PER_PASS = 100;
    private static final Duration PERIOD = Duration.ofMinutes(10);

    private final CertificateInventoryStore records;
    private final InstantSource clock;
    private final ScheduledExecutorService timer;
    private final BackgroundLoop loop;
    private final AtomicLong recorded = new AtomicLong();

    /** @param executor for tasks that may wait */
    public CertificateInventoryCleanup(
            CertificateInventoryStore records, InstantSource clock, Executor executor, ScheduledExecutorService timer) {
        this.records = records;
        this.clock = clock;
        this.timer = timer;
        this.loop = new BackgroundLoop("certificate inventory cleanup", executor, this::clean);
    }

    public void begin() {
        loop.tick(timer, PERIOD);
        loop.wake();
    }

    public void end() {
        loop.stopTicking();
    }

    /** Counts a new entry. A burst of them starts a pass early. */
    public void recorded() {
        if (recorded.incrementAndGet() % ENTRIES_PER_PASS == 0) {
            loop.wake();
        }
    }

    private void clean() {
        if (!records.leads()) {
            return;
        }
        Instant now = clock.instant();
        surplus(records.inventory(), now).forEach(records::delete);
        records.inUse().stream()
                .filter(entry -> !records.isMember(entry.master()))
                .map(IssuedCertificate::unused)
                .forEach(records::put);
        records.deleteRevocationsExpiredAt(now);
    }

    /** The expired entries, and the oldest beyond the limits. Those of masters stay, because removing a master needs them. */
    static List<IssuedCertificate> surplus(List<IssuedCertificate> inventory, Instant now) {
        List<IssuedCertificate> surplus = new ArrayList<>();
        Map<String, Integer> perUser = new HashMap<>();
        int ofNodes = 0;
        for (IssuedCertificate entry : inventory.stream()
                .sorted(Comparator.comparing(IssuedCertificate::issuedAt).reversed())
                .toList()) {
            if (entry.notAfter().isBefore(now)) {
                surplus.add(entry);
            } else if (entry.master().isEmpty()
                    && (perUser.merge(entry.user(), 1, Integer::sum) > MAX_PER_USER
                            || (entry.user().startsWith(Subject.NODE_PREFIX) && ++ofNodes > MAX_OF_NODES))) {
                surplus.add(entry);
            }
        }
        return surplus;
    }
}
