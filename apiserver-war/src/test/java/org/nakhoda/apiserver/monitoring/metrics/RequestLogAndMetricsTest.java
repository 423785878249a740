package org.nakhoda.apiserver.monitoring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestHttpServer;

/** What a request leaves in the log and in the metrics. */
class RequestLogAndMetricsTest {
    @Test
    void no_token_is_logged_at_the_finest_level() throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        handler.setLevel(Level.ALL);
        Logger logger = Logger.getLogger("org.nakhoda");
        Level before = logger.getLevel();
        String signed = TestHttpServer.TOKEN.substring(0, TestHttpServer.TOKEN.lastIndexOf('.'));
        List<String> tokens = List.of(
                TestHttpServer.TOKEN,
                signed + ".d3JvbmctLXNpZ25hdHVyZQ",
                "abcdef.0123456789abcdef",
                "not-a-valid-token");
        try (TestHttpServer door = new TestHttpServer()) {
            logger.addHandler(handler);
            logger.setLevel(Level.ALL);
            for (String token : tokens) {
                try (RawHttp1Client client = door.http1()) {
                    String head = " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n\r\n";
                    client.send("GET /api/v1/namespaces/default" + head).answer();
                    client.send("GET /console/api/masters" + head).answer();
                }
            }
        } finally {
            logger.setLevel(before);
            logger.removeHandler(handler);
            handler.close();
        }

        assertThat(log.toString(StandardCharsets.UTF_8))
                .contains("GET /api/v1/namespaces/default")
                .doesNotContain(tokens)
                .doesNotContain(signed);
    }

    @Test
    void nothing_that_a_client_chooses_becomes_a_label_of_a_metric() {
        TestClient admin = SharedApiServer.admin();
        Map<String, String> headers = Map.of("user-agent", "invented", "accept", "application/json;as=invented");
        for (String path : List.of(
                "/invented",
                "/api/invented/pods",
                "/api/v1/invented",
                "/apis/invented/v1/pods",
                "/api/v1/namespaces/invented/pods/invented",
                "/api/v1/namespaces/default/pods/p/invented",
                "/api/v1/namespaces/default/pods?dryRun=invented")) {
            for (String method : List.of("GET", "POST", "INVENTED")) {
                admin.send(method, path, headers, new byte[0]);
            }
        }

        assertThat(admin.get("/metrics").text())
                .contains("apiserver_request_total")
                .doesNotContainIgnoringCase("invented");
    }
}
