package org.nakhoda.apiserver.request.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.FlowControl.Permit;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.RoutingResult;
import org.nakhoda.apiserver.testing.RawHttp2Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestHttpServer;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;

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

    @Test
    void a_queued_request_uses_its_seat_while_the_event_loop_is_busy() throws Exception {
        OneSeat api = new OneSeat();
        Permit taken = api.seats.tryEnter(api.level, api.counts).orElseThrow();
        try (TestHttpServer server = new TestHttpServer(api);
                RawHttp2Client client = server.http2(1000)) {
            client.ask("GET", "/queued");
            assertThat(api.queued.await(60, TimeUnit.SECONDS)).isTrue();
            int blocking = client.ask("GET", "/blocking");
            assertThat(api.loopBlocked.await(60, TimeUnit.SECONDS)).isTrue();

            taken.close();

            assertThat(client.outcome(blocking)).isEqualTo("200");
        }
    }

    /** Queues every request but {@code /blocking}, which holds the event loop until a queued one has been handled. */
    private static final class OneSeat implements HttpRequestHandler {
        final SeatAllocator seats = new SeatAllocator(1, 0, Duration.ofMinutes(2), InstantSource.system());
        final PriorityLevel level = seats.divide(List.of(new PriorityLevelSpec("only", "", false, 1, 0, 0, 1, 1, 1)))
                .get("only");
        final FlowSchemaCounters counts = new FlowSchemaCounters();
        final CountDownLatch queued = new CountDownLatch(1);
        final CountDownLatch loopBlocked = new CountDownLatch(1);
        private final CompletableFuture<ApiResponse> handled = new CompletableFuture<>();

        @Override
        public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
            if (!request.pathText().equals("/blocking")) {
                return Optional.empty();
            }
            loopBlocked.countDown();
            return Optional.of(handled.completeOnTimeout(ApiResponse.text(504, ""), 20, TimeUnit.SECONDS)
                    .join());
        }

        @Override
        public RoutingResult handleOrQueue(ApiRequest request) {
            QueuedRequest ticket = seats.enqueue(level, counts, "flow");
            queued.countDown();
            return new RoutingResult.Queued(ticket, () -> {
                ticket.redeem().close();
                return handle(request);
            });
        }

        @Override
        public ApiResponse handle(ApiRequest request) {
            handled.complete(ApiResponse.text(200, ""));
            return ApiResponse.text(200, "");
        }

        @Override
        public Optional<ResourcePath> remoteResource(List<String> path) {
            return Optional.empty();
        }

        @Override
        public int segments(List<String> path) {
            return 0;
        }
    }
}
