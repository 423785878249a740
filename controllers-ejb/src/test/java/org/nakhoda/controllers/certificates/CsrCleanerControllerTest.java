package org.nakhoda.controllers.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** All requests are made at midnight, and judged an hour later. */
class CsrCleanerControllerTest {
    private static CertificateSigningRequest request(String verdict, String certificate) {
        CertificateSigningRequestBuilder request = new CertificateSigningRequestBuilder()
                .withNewMetadata()
                .withName("node")
                .withCreationTimestamp("2026-01-01T00:00:00Z")
                .endMetadata();
        return verdict.isEmpty()
                ? request.build()
                : request.withNewStatus()
                        .withCertificate(certificate)
                        .addNewCondition()
                        .withType(verdict)
                        .withStatus("True")
                        .withLastUpdateTime("2026-01-01T01:00:00Z")
                        .endCondition()
                        .endStatus()
                        .build();
    }

    @Test
    void aRequestIsKeptForAnHourAfterItsEndAndForADayWhileSomebodyMayStillAct() {
        Instant anHourLater = Instant.parse("2026-01-01T02:00:00Z");

        assertThat(CsrCleanerController.end(request("Denied", null))).isEqualTo(anHourLater);
        assertThat(CsrCleanerController.end(request("Failed", null))).isEqualTo(anHourLater);
        assertThat(CsrCleanerController.end(request("Approved", "bm8gY2VydGlmaWNhdGU=")))
                .isEqualTo(anHourLater);
        assertThat(CsrCleanerController.end(request("Approved", null)))
                .isEqualTo(Instant.parse("2026-01-02T01:00:00Z"));
        assertThat(CsrCleanerController.end(request("", null))).isEqualTo(Instant.parse("2026-01-02T00:00:00Z"));
    }
}
