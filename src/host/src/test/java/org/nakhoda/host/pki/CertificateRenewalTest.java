package org.nakhoda.host.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;

/** A cluster that has been running for most of a year. */
class CertificateRenewalTest {
    private static final Instant STARTED = Instant.parse("2026-11-01T00:00:00Z");

    @TempDir
    Path data;

    private final AtomicBoolean told = new AtomicBoolean();
    private DataDirectoryLayout layout;
    private Settings settings;

    @BeforeEach
    void start() throws Exception {
        layout = new DataDirectoryLayout(data);
        settings = Settings.of(Map.of("data-dir", data.toString(), "node-name", "node-1", "node-address", "10.0.0.5"));
        new ClusterPki(layout.pki(), Clock.fixed(STARTED, ZoneOffset.UTC)).prepare(settings);
    }

    private CertificateRenewal after(int days) throws Exception {
        return new CertificateRenewal(
                layout,
                settings,
                Clock.fixed(STARTED.plus(Duration.ofDays(days)), ZoneOffset.UTC),
                () -> told.set(true));
    }

    @Test
    void theAdministratorAndWhoeverWatchesTheMasterGetTheNewCertificateToo() throws Exception {
        CertificateRenewal renewal = after(340);

        assertThat(renewal.look()).contains("admin", "apiserver", "master");

        String certificate = Files.readString(layout.pki().resolve("admin.crt"));
        assertThat(Files.readString(layout.adminKubeconfig()))
                .contains(Base64.getEncoder().encodeToString(certificate.getBytes(StandardCharsets.UTF_8)));
        assertThat(told).isTrue();
    }

    @Test
    void nothingHappensBeforeItIsTime() throws Exception {
        CertificateRenewal renewal = after(300);

        assertThat(renewal.look()).isEmpty();

        assertThat(layout.adminKubeconfig()).doesNotExist();
        assertThat(told).isFalse();
    }

    @Test
    void aFaultIsNotTheEndOfIt() throws Exception {
        CertificateRenewal renewal = after(340);
        Path authority = layout.pki().resolve("ca.crt");
        String pem = Files.readString(authority);
        Files.writeString(authority, "barnacles");
        assertThat(renewal.look()).isEmpty();

        Files.writeString(authority, pem);

        assertThat(renewal.look()).isNotEmpty();
    }
}
