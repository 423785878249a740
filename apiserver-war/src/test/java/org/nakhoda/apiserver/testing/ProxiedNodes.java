package org.nakhoda.apiserver.testing;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import org.nakhoda.config.settings.FreePorts;

/** Nodes on this machine, with a pod on each, to which a {@link TestHttpServer} passes requests on. */
public final class ProxiedNodes implements AutoCloseable {
    private static final List<String> NAMES = List.of("echo", "web", "gone");

    public final TestHttpServer door = new TestHttpServer();
    public final String namespace = SharedApiServer.namespace();

    /** Of node and pod {@code echo}. Nobody answers for {@code gone}. */
    public final EchoNodeAgent agent = new EchoNodeAgent(door.pki.agentTls("echo"));

    /** Of node and pod {@code web}; without an answer of its own. */
    public final HttpsServer web = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    public ProxiedNodes() throws IOException, GeneralSecurityException {
        web.setHttpsConfigurator(new HttpsConfigurator(door.pki.agentTls("web")));
        web.setExecutor(SharedApiServer.executor());
        web.start();
        node("echo", agent.port());
        node("web", web.getAddress().getPort());
        node("gone", FreePorts.on("127.0.0.1"));
    }

    private void node(String name, int port) {
        TestClient admin = SharedApiServer.admin();
        admin.post("/api/v1/nodes", """
                {metadata: {name: %s}, status: {addresses: [{type: InternalIP, address: 127.0.0.1}],
                 daemonEndpoints: {kubeletEndpoint: {Port: %d}}}}""".formatted(name, port)).expect(201);
        admin.post(
                        pod(""),
                        "{metadata: {name: %s}, spec: {nodeName: %s, containers: [{name: a, image: a}, {name: b, image: b}]}}"
                                .formatted(name, name))
                .expect(201);
    }

    public String pod(String rest) {
        return "/api/v1/namespaces/" + namespace + "/pods/" + rest;
    }

    @Override
    public void close() throws IOException {
        door.close();
        agent.close();
        web.stop(0);
        for (String name : NAMES) {
            SharedApiServer.admin().delete(pod(name + "?gracePeriodSeconds=0"));
            SharedApiServer.admin().delete("/api/v1/nodes/" + name);
        }
    }
}
