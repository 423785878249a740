package org.nakhoda.apiserver.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentDialerTest {
    private final ExecutorService executor = Executors.newCachedThreadPool();

    @TempDir
    Path directory;

    private HttpsServer server;
    private AgentDialer dialer;

    private void serve(String subject, String authority) throws Exception {
        TestPki pki = new TestPki(directory);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(pki.agentTls(subject, authority)));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.setExecutor(executor);
        server.start();
        dialer = AgentDialer.load(directory, executor);
    }

    @AfterEach
    void stop() {
        server.stop(0);
        executor.shutdownNow();
    }

    @Test
    void aNodeThatClaimsAnotherNodesAddressDoesNotReachThatAgent() throws Exception {
        serve("CN=system:node:a,O=system:nodes", "kubelet-ca");
        assertThat(get("a")).isEqualTo(204); // leaves a pooled connection and a TLS session
        dial("a");

        assertThatThrownBy(() -> get("b")).hasStackTraceContaining("does not belong to system:node:b");
        assertThatThrownBy(() -> dial("b")).isInstanceOf(SSLHandshakeException.class);
        assertThat(get("a")).isEqualTo(204);
    }

    @Test
    void anAgentWithACertificateOfAnEarlierReleaseIsReachedAlsoAfterOthersClaimedItsAddress() throws Exception {
        serve("CN=system:node:a,O=system:nodes", "ca");
        for (int i = 0; i < 10; i++) {
            dialer.http(agent("other-" + i));
        }

        assertThat(get("a")).isEqualTo(204);
    }

    @Test
    void aCertificateWithTwoCommonNamesIsNoAgents() throws Exception {
        serve("CN=system:node:a,CN=system:node:b,O=system:nodes", "ca");

        assertThatThrownBy(() -> dial("a")).hasMessageContaining("more than one common name");
    }

    private AgentAddress agent(String node) {
        return new AgentAddress(node, "127.0.0.1", server.getAddress().getPort());
    }

    private int get(String node) throws Exception {
        AgentAddress agent = agent(node);
        return dialer.http(agent)
                .send(
                        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + agent.port()))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private void dial(String node) throws Exception {
        AgentAddress agent = agent(node);
        dialer.dialer(agent).dial(agent.host(), agent.port()).close();
    }
}
