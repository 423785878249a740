package org.nakhoda.node.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.client.connect.ApiServerSelector;
import org.nakhoda.client.connect.ClientCertificateReloader;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.host.certificate.CertificateFiles;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.certificate.NodeCertificateType;
import org.nakhoda.node.certificate.NodeCertificateManager.ManagedCertificate;

/** A node that lives through the lives of its certificates. */
class NodeCertificateManagerTest {
    @TempDir
    private Path folder;

    private Instant now = Instant.now();
    private final InstantSource clock = () -> now;
    private FakeCertificateSigner authority;
    private Optional<X509Certificate> published = Optional.empty();
    private int told;

    @BeforeEach
    void anAuthority() throws Exception {
        authority = new FakeCertificateSigner(clock);
    }

    private NodeCertificateManager keeper() {
        return new NodeCertificateManager("worker-1", List.of(), authority, clock);
    }

    private ManagedCertificate serving(String address) {
        return new ManagedCertificate(
                NodeCertificateType.SERVING,
                new CertificateFiles(folder, "kubelet"),
                List.of("worker-1", address),
                () -> published,
                () -> told++);
    }

    private String serial() throws Exception {
        return new CertificateFiles(folder, "kubelet")
                .current()
                .map(X509Certificate::getSerialNumber)
                .orElseThrow()
                .toString();
    }

    @Test
    void aCertificateIsAskedForWhenItIsMissingAndAgainWhenMostOfItsLifeIsOver() throws Exception {
        assertThat(keeper().attend(serving("10.0.0.7"))).isTrue();
        String first = serial();

        now = now.plus(FakeCertificateSigner.LIFE.multipliedBy(69).dividedBy(100));
        assertThat(keeper().attend(serving("10.0.0.7"))).isTrue();
        assertThat(serial()).isEqualTo(first);

        now = now.plus(FakeCertificateSigner.LIFE.multipliedBy(22).dividedBy(100));
        assertThat(keeper().attend(serving("10.0.0.7"))).isTrue();
        assertThat(serial()).isNotEqualTo(first);
        assertThat(told).isEqualTo(2);
    }

    @Test
    void aCertificateOfTheClusterCaIsReplacedOnceTheKubeletCaIsPublished() throws Exception {
        keeper().attend(serving("10.0.0.7"));
        authority = new FakeCertificateSigner(clock);
        keeper().attend(serving("10.0.0.7"));
        assertThat(told).isEqualTo(1);

        published = Optional.of(authority.certificate);
        keeper().attend(serving("10.0.0.7"));
        keeper().attend(serving("10.0.0.7"));

        serving("10.0.0.7").files().current().orElseThrow().verify(authority.certificate.getPublicKey());
        assertThat(told).isEqualTo(2);
    }

    @Test
    void aNodeWithAnotherAddressGetsACertificateForIt() throws Exception {
        keeper().attend(serving("10.0.0.7"));

        keeper().attend(serving("10.0.0.8"));

        X509Certificate present = serving("10.0.0.8").files().current().orElseThrow();
        assertThat(present.getSubjectAlternativeNames())
                .extracting(name -> name.get(1).toString())
                .containsExactlyInAnyOrder("worker-1", "10.0.0.8");
    }

    @Test
    void whatSomebodyElseHasRenewedIsTakenUpToo() throws Exception {
        NodeCertificateManager keeper = keeper();
        keeper.attend(serving("10.0.0.7"));
        keeper.attend(serving("10.0.0.7"));
        assertThat(told).isEqualTo(1);

        serving("10.0.0.7")
                .files()
                .replace(CertificateRequestWithKey.of(
                                NodeCertificateType.SERVING, "worker-1", List.of("worker-1", "10.0.0.7"))
                        .place(authority, Duration.ofMinutes(1)));
        keeper.attend(serving("10.0.0.7"));

        assertThat(told).isEqualTo(2);
    }

    @Test
    void whileTheClusterRefusesTheOldOneStaysInUse() throws Exception {
        keeper().attend(serving("10.0.0.7"));
        String first = serial();
        now = now.plus(Duration.ofDays(95));
        authority.denies = true;

        assertThat(keeper().attend(serving("10.0.0.7"))).isFalse();
        assertThat(serial()).isEqualTo(first);

        authority.denies = false;
        assertThat(keeper().attend(serving("10.0.0.7"))).isTrue();
        assertThat(serial()).isNotEqualTo(first);
    }

    @Test
    void theApiServerKnowsTheNodeByTheNewCertificateWithoutARestart() throws Exception {
        HttpsServer server = serverThatTellsTheClientsSerial();
        ClientCertificateReloader identity = new ClientCertificateReloader();
        CertificateFiles files = new CertificateFiles(folder, "kubelet-client");
        ManagedCertificate client = new ManagedCertificate(
                NodeCertificateType.CLIENT, files, List.of(), NodeCertificateManager.Issuer.ANY, identity::changed);
        // both ends of the connection have the machine's clock: the first certificate is an old one
        Instant today = now;
        now = today.minus(Duration.ofDays(95));
        keeper().attend(client);
        URI uri = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
        Path trusted = Files.writeString(folder.resolve("ca.crt"), FakeCertificateSigner.pem(authority.certificate));
        try (KubernetesClient api = ClientConfiguration.byCertificate(uri, trusted, files.certificate(), files.key())
                .withServers(new ApiServerSelector(uri, clock), identity)
                .open()) {
            assertThat(shown(api)).isEqualTo(serial(files));
            String first = serial(files);

            now = today;
            keeper().attend(client);

            assertThat(serial(files)).isNotEqualTo(first);
            assertThat(shown(api)).isEqualTo(serial(files));
        } finally {
            server.stop(0);
        }
    }

    private static String serial(CertificateFiles files) throws Exception {
        return files.current().orElseThrow().getSerialNumber().toString();
    }

    private static String shown(KubernetesClient api) {
        return api.getKubernetesVersion().getGitVersion();
    }

    private HttpsServer serverThatTellsTheClientsSerial() throws Exception {
        KeyPair keys = FakeCertificateSigner.newKeys();
        Extension names = new Extension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")).getEncoded());
        X509Certificate own = authority.issue(new X500Name("CN=api"), keys.getPublic(), Optional.of(names), false);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("api", keys.getPrivate(), new char[0], new X509Certificate[] {own});
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority.certificate);
        KeyManagerFactory identity = KeyManagerFactory.getInstance("PKIX");
        identity.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = tls.getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        server.createContext("/", exchange -> {
            X509Certificate client =
                    (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
            byte[] body = ("{\"major\":\"1\",\"minor\":\"36\",\"gitVersion\":\"" + client.getSerialNumber() + "\"}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return server;
    }
}
