package org.nakhoda.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CountingRelayTest {
    @ParameterizedTest(name = "by the server: {0}, with a reset: {1}")
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void an_end_is_put_down_to_the_side_that_made_it(boolean byServer, boolean reset) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                CountingRelay relay = new CountingRelay(URI.create("https://127.0.0.1:" + listener.getLocalPort()));
                Socket client =
                        new Socket(relay.address().getHost(), relay.address().getPort());
                Socket server = listener.accept()) {
            Socket leaving = byServer ? server : client;
            Socket staying = byServer ? client : server;
            leaving.getOutputStream().write(42);
            assertThat(staying.getInputStream().read()).isEqualTo(42);

            leaving.setSoLinger(reset, 0);
            leaving.close();

            assertThat(staying.getInputStream().read()).isNegative();
            assertThat(relay.connections()).isOne();
            assertThat(relay.endedByServer()).isEqualTo(byServer ? 1 : 0);
        }
    }
}
