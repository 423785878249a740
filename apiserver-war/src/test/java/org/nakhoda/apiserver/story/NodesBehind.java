package org.nakhoda.apiserver.story;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import org.nakhoda.config.settings.FreePorts;

/** Nodes on this machine, with a pod on each, to which a {@link RunningDoor} passes requests on. */
final class NodesBehind implements AutoCloseable {
    private static final List<String> NAMES = List.of("echo", "web", "gone");

    final RunningDoor door = new RunningDoor();
    final String namespace = RunningApi.namespace();

    /** Of node and pod {@code echo}. Nobody answers for {@code gone}. */
    final EchoAgent agent = new EchoAgent(door.pki.agentTls("echo"));

    /** Of node and pod {@code web}; without an answer of its own. */
    final HttpsServer web = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    NodesBehind() throws IOException, GeneralSecurityException {
        web.setHttpsConfigurator(new HttpsConfigurator(door.pki.agentTls("web")));
        web.setExecutor(RunningApi.executor());
        web.start();
        node("echo", agent.port());
        node("web", web.getAddress().getPort());
        node("gone", FreePorts.on("127.0.0.1"));
    }

    private void node(String name, int port) {
        Client admin = RunningApi.admin();
        admin.post("/api/v1/nodes", """
                {metadata: {name: %s}, status: {addresses: [{type: InternalIP, address: 127.0.0.1}],
                 daemonEndpoints: {kubeletEndpoint: {Port: %d}}}}""".formatted(name, port)).expect(201);
        admin.post(
                        pod(""),
                        "{metadata: {name: %s}, spec: {nodeName: %s, containers: [{name: a, image: a}, {name: b, image: b}]}}"
                                .formatted(name, name))
                .expect(201);
    }

    String pod(String rest) {
        return "/api/v1/namespaces/" + namespace + "/pods/" + rest;
    }

    @Override
    public void close() throws IOException {
        door.close();
        agent.close();
        web.stop(0);
        for (String name : NAMES) {
            RunningApi.admin().delete(pod(name + "?gracePeriodSeconds=0"));
            RunningApi.admin().delete("/api/v1/nodes/" + name);
        }
    }
}
