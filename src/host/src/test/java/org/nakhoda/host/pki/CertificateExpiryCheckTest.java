package org.nakhoda.host.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.Settings;

/** What people are told about a folder of certificates that were made on the first of November 2026. */
class CertificateExpiryCheckTest {
    private static final Instant MADE = Instant.parse("2026-11-01T00:00:00Z");

    @TempDir
    Path directory;

    private ClusterPki at(Instant time) {
        return new ClusterPki(directory, Clock.fixed(time, ZoneOffset.UTC));
    }

    private Settings settings() {
        return Settings.of(Map.of("data-dir", directory.toString(), "node-name", "node-1", "node-address", "10.0.0.5"));
    }

    private List<String> warnings(int days) throws Exception {
        return CertificateExpiryCheck.warnings(directory, MADE.plus(Duration.ofDays(days)));
    }

    @Test
    void aCertificateIsSpokenOfOnlyWhenItsRenewalIsOverdue() throws Exception {
        at(MADE).prepare(settings());

        assertThat(warnings(340)).isEmpty();
        assertThat(warnings(355))
                .hasSize(9)
                .anyMatch(line -> line.contains("apiserver.p12 expires on 2027-11-01 and has not been renewed"));
        assertThat(warnings(366)).first().asString().contains("expired on 2027-11-01");
    }

    @Test
    void anAuthorityIsSpokenOfForItsWholeLastYear() throws Exception {
        Settings settings = settings();
        at(MADE).prepare(settings);
        at(MADE.plus(Duration.ofDays(3200))).prepare(settings);

        assertThat(warnings(3280)).isEmpty();
        assertThat(warnings(3290))
                .hasSize(4)
                .first()
                .asString()
                .contains("the CA certificate " + directory.resolve("ca.crt") + " expires on 2036-10-29");
    }
}
