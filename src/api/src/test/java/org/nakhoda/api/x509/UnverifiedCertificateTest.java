package org.nakhoda.api.x509;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.cert.CertificateParsingException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class UnverifiedCertificateTest {
    /** From {@code openssl req -x509 -subj /}. Its end lies after 2049, so it has both encodings of a time. */
    private static final String WITHOUT_NAMES = """
            -----BEGIN CERTIFICATE-----
            MIIBVDCCAQagAwIBAgIULeSDqtIeCfiC4wzjD7NHZSDaeFYwBQYDK2VwMAAwIBcN
            MjYxMjI5MDU0ODU0WhgPMjEyNjEyMDUwNTQ4NTRaMAAwKjAFBgMrZXADIQAJTpIB
            2rqi6Z2Zi1KIqdQFo2ioa030HWSiLj7vVgaY9aOBjzCBjDAdBgNVHQ4EFgQUU7qQ
            czQ3z9Kd8SOn4I6LPpBvW9gwHwYDVR0jBBgwFoAUU7qQczQ3z9Kd8SOn4I6LPpBv
            W9gwDwYDVR0TAQH/BAUwAwEB/zA5BgNVHREBAf8ELzAthiBzcGlmZmU6Ly9jbHVz
            dGVyLmxvY2FsL25zL2Evc2EvYoIJd2ViLmEuc3ZjMAUGAytlcANBAF7RN0iQKOoS
            TNSMVPOaAdS0k7yZLG6FE1hiWbkuaUWYmiGtf9b5KqhW+ZqCBYyx/i5/msYYdTx7
            IlIXZkbW8go=
            -----END CERTIFICATE-----
            """;

    @Test
    void readsACertificateWithoutSubjectAndIssuer() throws Exception {
        var certificate = UnverifiedCertificate.parse(Pem.blocks(WITHOUT_NAMES).get(0));

        assertThat(certificate.isCa()).isTrue();
        assertThat(certificate.notBefore()).isEqualTo("2026-12-29T05:48:54Z");
        assertThat(certificate.notAfter()).isEqualTo("2126-12-05T05:48:54Z");
        assertThat(certificate.names().uris()).containsExactly("spiffe://cluster.local/ns/a/sa/b");
        assertThat(certificate.names().dns()).containsExactly("web.a.svc");
    }

    @Test
    void rejectsEveryTruncation() throws Exception {
        byte[] der = Pem.blocks(WITHOUT_NAMES).get(0).der();
        for (int length = 0; length < der.length; length++) {
            Pem.Block block = Pem.blocks(Pem.encode(Pem.CERTIFICATE, Arrays.copyOf(der, length)))
                    .get(0);
            assertThatThrownBy(() -> UnverifiedCertificate.parse(block))
                    .isInstanceOf(CertificateParsingException.class);
        }
    }
}
