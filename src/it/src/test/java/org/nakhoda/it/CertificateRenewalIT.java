package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.it.cluster.ControlPlaneCluster;
import org.nakhoda.it.cluster.Pki;
import org.nakhoda.it.cluster.Shell;

/** A master whose certificate is replaced while it serves. */
class CertificateRenewalIT {
    private final ControlPlaneCluster cluster = ControlPlaneCluster.shared();
    private final Path pki = cluster.pki();

    @Test
    void new_connections_see_the_new_certificate_and_old_ones_go_on(@TempDir Path work) throws Exception {
        Path master = pki.resolveSibling("run").resolve("master.pid");
        String process = Files.readString(master);
        Path shown = pki.resolve("apiserver.p12");
        Path before = Files.copy(shown, work.resolve("before.p12"));

        try (SSLSocket early = connect()) {
            assertThat(end(early)).isAfter(inTwoDays());

            replace(shown, forADay(work));

            eventually(() -> assertThat(endOfNew()).isBefore(inTwoDays()));
            assertThat(answer(early)).startsWith("HTTP/1.1 200");
        } finally {
            replace(shown, before);
        }
        eventually(() -> assertThat(endOfNew()).isAfter(inTwoDays()));
        assertThat(master).hasContent(process);
    }

    @Test
    void the_commands_list_revoke_and_unrevoke_and_replace_what_the_master_uses(@TempDir Path work) throws Exception {
        String file = "kubelet-client";
        for (String name : List.of("ca.crt", file + ".crt", file + ".key")) {
            Files.copy(pki.resolve(name), work.resolve(name));
        }
        String serial = ((X509Certificate) Pki.certificate(work.resolve(file + ".crt")))
                .getSerialNumber()
                .toString(16);
        assertThat(answer(work, file)).startsWith("HTTP/1.1 200");

        assertThat(certificate("revoke", "--file", work.resolve(file + ".crt").toString(), "--reason", "a stray copy"))
                .contains("Replaced pki/kubelet-client.crt", "Revoked the certificate " + serial);

        assertThat(answer(work, file)).startsWith("HTTP/1.1 401");
        assertThat(answer(pki, file)).startsWith("HTTP/1.1 200");
        assertThat(certificate("list"))
                .containsPattern(serial + " +system:node:.* revoked +formerly pki/kubelet-client.crt")
                .containsPattern("kubernetes-admin +system:masters .* valid +pki/admin.crt")
                .contains("a stray copy");

        certificate("unrevoke", "--serial", serial.toUpperCase(Locale.ROOT));
        assertThat(answer(work, file)).startsWith("HTTP/1.1 200");
    }

    private String certificate(String... arguments) {
        return cluster.nakhoda(Stream.concat(Stream.of("certificate"), Stream.of(arguments))
                        .toList())
                .orFail();
    }

    private String answer(Path directory, String file) throws IOException {
        try (Socket socket = Pki.contextOf(directory, file)
                .getSocketFactory()
                .createSocket(cluster.server().getHost(), cluster.server().getPort())) {
            return answer(socket);
        }
    }

    /** As the supervisor does it, but that it would last for a year. */
    private Path forADay(Path work) throws IOException {
        Shell shell = new Shell(List.of(), Map.of(), work);
        String authority = pki.resolve("ca.crt").toString();
        shell.run(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "ec",
                        "-pkeyopt",
                        "ec_paramgen_curve:P-256",
                        "-nodes",
                        "-CA",
                        authority,
                        "-CAkey",
                        pki.resolve("ca.key").toString(),
                        "-days",
                        "1",
                        "-subj",
                        "/CN=kube-apiserver",
                        "-addext",
                        "subjectAltName=IP:127.0.0.1,DNS:localhost",
                        "-keyout",
                        "key.pem",
                        "-out",
                        "certificate.pem")
                .orFail();
        String password = Files.readString(pki.resolve("keystore.password"));
        shell.run(
                        "openssl",
                        "pkcs12",
                        "-export",
                        "-name",
                        "apiserver",
                        "-inkey",
                        "key.pem",
                        "-in",
                        "certificate.pem",
                        "-certfile",
                        authority,
                        "-passout",
                        "pass:" + password,
                        "-out",
                        "new.p12")
                .orFail();
        return work.resolve("new.p12");
    }

    private static void replace(Path file, Path by) throws IOException {
        Path beside = Files.copy(by, file.resolveSibling("new.p12"), StandardCopyOption.REPLACE_EXISTING);
        Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Instant inTwoDays() {
        return Instant.now().plus(Duration.ofDays(2));
    }

    private SSLSocket connect() throws IOException {
        SSLSocket socket = (SSLSocket) Pki.adminContext(pki)
                .getSocketFactory()
                .createSocket(cluster.server().getHost(), cluster.server().getPort());
        socket.setSoTimeout(30_000);
        socket.startHandshake();
        return socket;
    }

    private Instant endOfNew() {
        try (SSLSocket socket = connect()) {
            return end(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Instant end(SSLSocket socket) throws IOException {
        X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        return shown.getNotAfter().toInstant();
    }

    private static String answer(Socket socket) throws IOException {
        socket.getOutputStream()
                .write("GET /api HTTP/1.1\r\nHost: kubernetes\r\nConnection: close\r\n\r\n"
                        .getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
