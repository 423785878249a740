package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.config.settings.FreePorts;

class HealthCheckNodePortsTest {
    private final AtomicBoolean well = new AtomicBoolean(true);
    private final HealthCheckNodePorts ports = new HealthCheckNodePorts(well::get);
    private final int port = FreePorts.on("127.0.0.1");

    @AfterEach
    void close() {
        ports.close();
    }

    @Test
    void balancers_are_sent_to_nodes_with_endpoints() throws Exception {
        ports.set("shop/web", port, 2);

        HttpResponse<String> answer = ask("/whatever");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("X-Load-Balancing-Endpoint-Weight"))
                .contains("2");
        assertThat(answer.body())
                .isEqualTo("{\"service\":{\"namespace\":\"shop\",\"name\":\"web\"},\"localEndpoints\":2,"
                        + "\"serviceProxyHealthy\":true}");
    }

    @Test
    void they_are_kept_away_when_the_last_endpoint_goes_or_the_rules_are_behind() throws Exception {
        ports.set("shop/web", port, 1);
        well.set(false);
        assertThat(ask("/").statusCode()).isEqualTo(503);

        well.set(true);
        ports.set("shop/web", port, 0);
        assertThat(ask("/").statusCode()).isEqualTo(503);
    }

    @Test
    void the_port_is_closed_with_its_service() throws Exception {
        ports.set("shop/web", port, 1);
        ports.set("shop/web", 0, 0);

        assertThatThrownBy(() -> ask("/")).isInstanceOf(IOException.class);
    }

    private HttpResponse<String> ask(String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
