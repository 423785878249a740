package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.LifecycleHandlerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.node.spec.PodFixtures;

@Timeout(60)
class LifecycleHooksTest {
    @Test
    void an_https_hook_reaches_a_server_without_tls_and_keeps_its_credentials_to_itself() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<String> second = new FutureTask<>(() -> {
                answer(server, "400 Bad Request");
                return answer(server, "404 Not Found");
            });
            new Thread(second).start();
            LifecycleHandler hook = new LifecycleHandlerBuilder()
                    .withNewHttpGet()
                    .withScheme("HTTPS")
                    .withNewPort(server.getLocalPort())
                    .withPath("/drain")
                    .addNewHttpHeader("authorization", "secret")
                    .addNewHttpHeader("X-Why", "leaving")
                    .endHttpGet()
                    .build();

            new LifecycleHooks(null).run(hook, PodFixtures.container("a"), "id", "127.0.0.1", Duration.ZERO);

            assertThat(second.get())
                    .startsWith("GET /drain ")
                    .contains("leaving")
                    .doesNotContain("secret");
        }
    }

    /** @return all that the client has sent */
    private static String answer(ServerSocket server, String status) throws IOException {
        try (Socket client = server.accept()) {
            client.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (SocketException reset) {
            return "";
        }
    }
}
