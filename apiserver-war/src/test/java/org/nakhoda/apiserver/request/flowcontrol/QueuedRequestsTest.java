package org.nakhoda.apiserver.request.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestHttpServer;

/** Requests that find no seat, through the API's port. */
class QueuedRequestsTest {
    @Test
    void more_requests_than_seats_and_workers_are_all_served() throws Exception {
        String namespace = SharedApiServer.namespace();
        String maps = "/api/v1/namespaces/" + namespace + "/configmaps";
        try (TestHttpServer server = new TestHttpServer()) {
            // a flow's queues hold 300
            int count = 280;
            List<HttpClient> clients = Stream.generate(() -> server.client(HttpClient.Version.HTTP_2))
                    .limit(4)
                    .toList();
            for (HttpClient client : clients) {
                client.send(server.request("/version").build(), HttpResponse.BodyHandlers.discarding());
            }

            List<CompletableFuture<HttpResponse<String>>> responses = IntStream.range(0, count)
                    .mapToObj(number -> clients.get(number % clients.size())
                            .sendAsync(
                                    server.request(maps)
                                            .header("Content-Type", "application/json")
                                            .POST(HttpRequest.BodyPublishers.ofString(
                                                    "{\"metadata\": {\"name\": \"m" + number + "\"}}"))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString()))
                    .toList();

            assertThat(responses).allSatisfy(response -> assertThat(
                            response.get(60, TimeUnit.SECONDS).statusCode())
                    .isEqualTo(201));
        }
        assertThat(SharedApiServer.admin()
                        .get("/debug/api_priority_and_fairness/dump_requests")
                        .text())
                .doesNotContain(namespace);
    }
}
