package org.nakhoda.db.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.db.TestMastersCa;

/** A server whose certificate is renewed while it runs. It sends back what it is sent. */
@Timeout(60)
class ReloadingKeyManagerTest {
    private static final String ADDRESS = "127.0.0.1";

    @TempDir
    private Path directory;

    private final TestMastersCa authority = new TestMastersCa();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Path pki;
    private SSLServerSocket server;

    @BeforeEach
    void begin() throws IOException {
        pki = authority.issue(directory.resolve("a"), "a", ADDRESS);
        server = (SSLServerSocket) MasterTlsIdentity.context(pki)
                .getServerSocketFactory()
                .createServerSocket(0, 10, InetAddress.getByName(ADDRESS));
        server.setNeedClientAuth(true);
        threads.execute(this::accept);
    }

    @AfterEach
    void end() throws IOException {
        server.close();
        threads.shutdownNow();
    }

    private void accept() {
        try {
            while (true) {
                SSLSocket socket = (SSLSocket) server.accept();
                threads.execute(() -> echo(socket));
            }
        } catch (IOException e) {
            // the end of the test
        }
    }

    private static void echo(SSLSocket socket) {
        try (socket) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            // the caller has gone
        }
    }

    /** A connection of somebody who has never been here. */
    private final class Caller implements AutoCloseable {
        private final CertificateCapturingClient shown =
                new CertificateCapturingClient(authority.issue(directory.resolve("b"), "b", ADDRESS));
        private final SSLSocket socket;

        Caller() throws IOException {
            socket = (SSLSocket) shown.context().getSocketFactory().createSocket(ADDRESS, server.getLocalPort());
            assertThat(answers()).isTrue();
        }

        boolean answers() throws IOException {
            socket.getOutputStream().write(42);
            return socket.getInputStream().read() == 42;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private X509Certificate shownNow() throws IOException {
        try (Caller caller = new Caller()) {
            return caller.shown.certificate();
        }
    }

    @Test
    void new_connections_see_the_new_certificate_and_the_old_ones_go_on() throws Exception {
        try (Caller early = new Caller()) {
            authority.issue(pki, "a", ADDRESS);

            assertThat(shownNow()).isNotEqualTo(early.shown.certificate()).isEqualTo(inFile());
            assertThat(early.answers()).isTrue();
        }
    }

    @Test
    void a_file_that_is_no_certificate_leaves_the_one_before_in_use_until_there_is_another() throws Exception {
        X509Certificate first = shownNow();

        Files.writeString(pki.resolve("master.crt"), "barnacles");
        assertThat(shownNow()).isEqualTo(first);
        Files.delete(pki.resolve("master.crt"));
        assertThat(shownNow()).isEqualTo(first);

        authority.issue(pki, "a", ADDRESS);
        assertThat(shownNow()).isNotEqualTo(first).isEqualTo(inFile());
    }

    @Test
    void a_handshake_that_began_with_the_old_certificate_gets_the_old_key() throws Exception {
        ReloadingKeyManager identity = ReloadingKeyManager.ofPem(pki.resolve("master.crt"), pki.resolve("master.key"));
        String begun = identity.chooseServerAlias("EC", null, null);
        X509Certificate old = inFile();

        authority.issue(pki, "a", ADDRESS);
        String next = identity.chooseServerAlias("EC", null, null);

        assertThat(identity.renewals()).isEqualTo(1);
        assertThat(identity.getCertificateChain(begun)).containsExactly(old);
        assertThat(identity.getCertificateChain(next)).containsExactly(inFile());
        assertThat(identity.getPrivateKey(begun)).isNotEqualTo(identity.getPrivateKey(next));
    }

    @Test
    void without_a_certificate_there_is_nothing_to_begin_with() throws Exception {
        Files.writeString(pki.resolve("master.key"), "barnacles");

        assertThatThrownBy(() -> MasterTlsIdentity.context(pki))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("master.key");
    }

    private X509Certificate inFile() throws Exception {
        return Pem.certificate(Files.readString(pki.resolve("master.crt")));
    }
}
