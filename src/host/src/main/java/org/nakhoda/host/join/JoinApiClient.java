package org.nakhoda.host.join;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.connect.HttpClients;
import org.nakhoda.host.pki.ClientTls;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Calls one API server, as the administrator or with a token. What it refuses is an answer, not an exception. */
public final class JoinApiClient {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);

    /** Leadership moves in far less. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final URI server;
    private final HttpClient client;
    private final Optional<String> token;

    public JoinApiClient(URI server, SSLContext tls, Optional<String> token) {
        this.server = server;
        this.token = token;
        this.client = HttpClients.build(HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_LIMIT));
    }

    /** @param pki the folder with the administrator's certificate */
    public static JoinApiClient asAdministrator(URI server, Path pki) throws IOException, GeneralSecurityException {
        return new JoinApiClient(server, ClientTls.ofAdministrator(pki), Optional.empty());
    }

    /**
     * An answer in JSON; of an error, a {@code Status}.
     *
     * @param again when the same is to be asked once more, of what was not done because of a passing trouble
     * @param date what the server's clock says, to the second; empty if it does not tell
     */
    public record Response(int code, String body, Optional<Duration> again, Optional<Instant> date) {
        public boolean ok() {
            return code >= 200 && code < 300;
        }

        /** Empty if the body is no JSON. */
        public Optional<JsonNode> json() {
            try {
                return Optional.of(Json.parse(body));
            } catch (JacksonException e) {
                return Optional.empty();
            }
        }

        /** What the server says is wrong. */
        public String message() {
            return json().map(status -> status.path("message").asString(""))
                    .filter(text -> !text.isBlank())
                    .orElse("HTTP status " + code);
        }
    }

    public URI server() {
        return server;
    }

    public Response get(String path, Duration limit) throws IOException, InterruptedException {
        return call("GET", path, Optional.empty(), limit);
    }

    /** @throws IOException if there is no answer: for another method than GET, the outcome is unknown */
    public Response call(String method, String path, Optional<JsonNode> body, Duration limit)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(server.resolve(path)).timeout(limit).header("Accept", "application/json");
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        body.ifPresent(json -> request.header("Content-Type", "application/json"));
        request.method(
                method,
                body.map(json -> HttpRequest.BodyPublishers.ofByteArray(Json.bytes(json)))
                        .orElse(HttpRequest.BodyPublishers.noBody()));
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        Optional<Duration> again = response.headers()
                .firstValue("Retry-After")
                .filter(value -> value.matches("\\d{1,4}"))
                .map(Long::valueOf)
                .map(Duration::ofSeconds);
        return new Response(response.statusCode(), response.body(), again, date(response));
    }

    private static Optional<Instant> date(HttpResponse<String> response) {
        try {
            return response.headers()
                    .firstValue("Date")
                    .map(text -> Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** The same, and again for a while where the server asks for it: such as while no master leads. */
    public Response callAgain(String method, String path, Optional<JsonNode> body, Duration limit)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        while (true) {
            Response answer = call(method, path, body, limit);
            if (answer.again().isEmpty() || System.nanoTime() - begin >= PATIENCE.toNanos()) {
                return answer;
            }
            Thread.sleep(answer.again().get().toMillis());
        }
    }
}
