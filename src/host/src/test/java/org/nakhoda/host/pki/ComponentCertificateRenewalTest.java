package org.nakhoda.host.pki;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.connect.ComponentKubeconfigResolver;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.config.settings.Settings;

/** A scheduler that runs outside the master, whose certificate is renewed. The API server tells it which one it has shown. */
@Timeout(60)
class ComponentCertificateRenewalTest {
    @TempDir
    Path data;

    private Path pki;
    private Settings settings;
    private HttpsServer server;

    @BeforeEach
    void start() throws Exception {
        pki = data.resolve("pki");
        int port = FreePorts.on("127.0.0.1");
        settings = Settings.of(Map.of(
                "data-dir",
                data.toString(),
                "node-name",
                "node-1",
                "node-address",
                "127.0.0.1",
                "api-port",
                Integer.toString(port)));
        new ClusterPki(pki, Clock.systemUTC()).prepare(settings);
        SSLContext tls = tls();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = tls.getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        server.createContext("/", ComponentCertificateRenewalTest::tellSerial);
        server.start();
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    private SSLContext tls() throws Exception {
        char[] password = Files.readString(pki.resolve("keystore.password")).toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(pki.resolve("apiserver.p12").toFile(), password), password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(pki.resolve("truststore.p12").toFile(), password));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return tls;
    }

    private static void tellSerial(HttpExchange exchange) throws IOException {
        X509Certificate client =
                (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
        byte[] body = ("{\"major\":\"1\",\"minor\":\"36\",\"gitVersion\":\"" + client.getSerialNumber() + "\"}")
                .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private String serial() throws Exception {
        return Pem.certificate(Files.readString(pki.resolve("scheduler.crt")))
                .getSerialNumber()
                .toString();
    }

    @Test
    void itIsKnownByTheNewCertificateWithoutARestart() throws Exception {
        try (KubernetesClient scheduler =
                ComponentKubeconfigResolver.bySettings("scheduler", settings).open()) {
            String first = serial();
            assertThat(scheduler.getKubernetesVersion().getGitVersion()).isEqualTo(first);

            Files.delete(pki.resolve("scheduler.crt"));
            new ClusterPki(pki, Clock.systemUTC()).renew(settings);

            assertThat(scheduler.getKubernetesVersion().getGitVersion())
                    .isNotEqualTo(first)
                    .isEqualTo(serial());
        }
    }
}
