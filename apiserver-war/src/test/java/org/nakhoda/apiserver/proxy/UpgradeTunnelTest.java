package org.nakhoda.apiserver.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.testing.ProxiedNodes;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.SharedApiServer;

/** Upgrades through the API's port to an agent, byte for byte. */
@Timeout(120)
class UpgradeTunnelTest {
    private static final String EXEC =
            "echo/exec?container=a&stdin=true&stdout=true&tty=true&command=sh&command=-c&command=a%20%26%20b";
    private static final String SPDY =
            "Connection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: v4.channel.k8s.io\r\n";

    private ProxiedNodes nodes;
    private RawHttp1Client client;

    @BeforeEach
    void begin() throws Exception {
        nodes = new ProxiedNodes();
        client = nodes.door.http1();
    }

    @AfterEach
    void end() throws IOException {
        client.close();
        nodes.close();
    }

    @Test
    void carries_the_handshake_and_then_bytes_both_ways() throws Exception {
        assertThat(answer("POST", EXEC, SPDY))
                .startsWith("HTTP/1.1 101")
                .contains("X-Stream-Protocol-Version: v4.channel.k8s.io", "Audit-Id: ");
        assertThat(nodes.agent.requests.take())
                .startsWith("POST /exec/" + nodes.namespace
                        + "/echo/a?command=sh&command=-c&command=a%20%26%20b&input=1&output=1&tty=1 ")
                .containsIgnoringCase("X-Stream-Protocol-Version: v4.channel.k8s.io")
                .doesNotContainIgnoringCase("Authorization");
        assertThat(client.read(7)).isEqualTo("prompt>");
        assertThat(client.send("hello").read(5)).isEqualTo("hello");

        client.close();

        assertThat(nodes.agent.endings.take()).isEqualTo("client");
    }

    @Test
    void a_stream_is_counted_while_it_is_open_though_the_agent_has_nothing_to_say() throws Exception {
        assertThat(answer("POST", "echo/attach?container=a&stdout=true", SPDY)).startsWith("HTTP/1.1 101");
        assertThat(attached()).isEqualTo(1);

        client.close();

        nodes.door.await(load -> attached() == 0);
    }

    private static double attached() {
        return SharedApiServer.admin()
                .get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith("apiserver_longrunning_requests{") && line.contains("\"attach\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Test
    void carries_megabytes_without_changing_a_byte() throws Exception {
        byte[] sent = new byte[8_000_000];
        new Random(42).nextBytes(sent);
        answer("POST", "echo/exec?container=a&command=cat", SPDY);

        Future<?> writer = SharedApiServer.executor().submit(() -> client.send(sent));

        assertThat(Arrays.equals(client.in.readNBytes(sent.length), sent)).isTrue();
        writer.get();
    }

    @Test
    void the_agents_last_bytes_reach_a_client_that_goes_on_sending() throws Exception {
        answer("POST", EXEC, SPDY);
        client.send(".");
        assertThat(nodes.agent.endings.take()).isEqualTo("agent");

        client.send(new byte[16 << 20]);

        assertThat(client.rest()).isEqualTo("prompt>bye");
    }

    @Test
    void passes_on_the_known_web_socket_protocols_and_refuses_others() throws Exception {
        String webSocket = RawHttp1Client.WEBSOCKET + "Sec-WebSocket-Protocol: ";

        assertThat(answer("GET", EXEC, webSocket + "v6.channel.k8s.io\r\n")).startsWith("HTTP/1.1 403");
        assertThat(answer("GET", EXEC, webSocket + "v5.channel.k8s.io\r\n")).startsWith("HTTP/1.1 101");
    }

    @Test
    void passes_on_port_forwarding_in_a_web_socket() throws Exception {
        String headers = RawHttp1Client.WEBSOCKET + "Sec-WebSocket-Protocol: SPDY/3.1+portforward.k8s.io\r\n";

        assertThat(answer("GET", "echo/portforward", headers)).startsWith("HTTP/1.1 101");
    }

    @Test
    void answers_with_a_status_what_cannot_be_streamed() throws Exception {
        assertThat(answer("POST", EXEC, "")).startsWith("HTTP/1.1 400").contains("Upgrade request required");
        assertThat(answer("POST", "echo/exec?command=sh", SPDY))
                .startsWith("HTTP/1.1 400")
                .contains("a container name must be specified for pod echo, choose one of: [a b]");
        assertThat(answer("POST", "nobody/exec?command=sh", SPDY))
                .startsWith("HTTP/1.1 404")
                .contains("pods \\\"nobody\\\" not found");
        assertThat(answer("POST", "gone/exec?container=a&command=sh", SPDY))
                .startsWith("HTTP/1.1 503")
                .contains("node \\\"gone\\\" cannot be reached at 127.0.0.1:");
    }

    @Test
    void relays_the_agents_refusal() throws Exception {
        assertThat(answer("POST", "echo/exec?container=a&command=forbidden", SPDY))
                .startsWith("HTTP/1.1 403")
                .endsWith("nope");
    }

    @Test
    void no_agent_hears_of_who_is_unknown_or_may_not() throws Exception {
        String request = RawHttp1Client.request("POST", nodes.pod(EXEC), SPDY);

        assertThat(client.send(request.replace(RawHttp1Client.AUTHORIZED, "")).answer())
                .startsWith("HTTP/1.1 401");
        assertThat(answer("POST", EXEC, SPDY + "Impersonate-User: nobody\r\n")).startsWith("HTTP/1.1 403");
        assertThat(nodes.agent.requests).isEmpty();
    }

    @Test
    void the_right_to_read_everything_is_none_to_run_commands_over_a_web_socket() throws Exception {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + nodes.namespace;
        SharedApiServer.admin()
                .post(
                        rbac + "/roles",
                        "{metadata: {name: r}, rules: [{apiGroups: [''], resources: ['*'], verbs: [get]}]}")
                .expect(201);
        SharedApiServer.admin()
                .post(
                        rbac + "/rolebindings",
                        "{metadata: {name: r}, roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: reader}]}")
                .expect(201);
        String reader = "Impersonate-User: reader\r\n";
        assertThat(answer("GET", "echo", reader)).startsWith("HTTP/1.1 200");

        assertThat(answer("GET", EXEC, RawHttp1Client.WEBSOCKET + reader))
                .startsWith("HTTP/1.1 403")
                .contains("cannot create");
        assertThat(answer("GET", EXEC, RawHttp1Client.WEBSOCKET)).startsWith("HTTP/1.1 101");
    }

    private String answer(String method, String ofPod, String headers) throws IOException {
        return client.ask(method, nodes.pod(ofPod), headers).answer();
    }
}
