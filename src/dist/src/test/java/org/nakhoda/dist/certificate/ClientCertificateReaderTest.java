package org.nakhoda.dist.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.host.pki.Kubeconfig;

class ClientCertificateReaderTest {
    @TempDir
    static Path directory;

    private static Path pki;

    @BeforeAll
    static void issue() throws Exception {
        pki = directory.resolve("pki");
        new ClusterPki(pki, Clock.systemUTC())
                .prepare(Settings.of(
                        Map.of("data-dir", directory.toString(), "node-name", "one", "node-address", "127.0.0.1")));
    }

    @Test
    void theCertificateIsFoundInPemFilesAndKubeconfigs() throws Exception {
        X509Certificate admin = Pem.certificate(Files.readString(pki.resolve("admin.crt")));

        for (String text : List.of(
                Files.readString(pki.resolve("ca.crt"))
                        + Files.readString(pki.resolve("admin.key"))
                        + Files.readString(pki.resolve("admin.crt")),
                Kubeconfig.renderFor("admin", pki, "https://127.0.0.1:6443"),
                "users: [{name: a, user: {client-certificate: pki/admin.crt}}, {name: b, user: {token: t}}]")) {
            assertThat(read(text)).isEqualTo(admin);
        }
    }

    @Test
    void aFileThatDoesNotNameExactlyOneCertificateOfTheClusterIsRejected() {
        assertThatThrownBy(() -> read(Files.readString(pki.resolve("front-proxy-client.crt"))))
                .hasMessageContaining("no client certificate");
        assertThatThrownBy(() -> read("")).hasMessageContaining("no client certificate");
        assertThatThrownBy(() -> read("{[")).hasMessageContaining("neither");
        assertThatThrownBy(() -> read(
                        Files.readString(pki.resolve("admin.crt")) + Files.readString(pki.resolve("scheduler.crt"))))
                .hasMessageContaining("choose one with --serial");
    }

    private static X509Certificate read(String text) throws Exception {
        return ClientCertificateReader.read(Files.writeString(directory.resolve("file"), text), pki);
    }
}
