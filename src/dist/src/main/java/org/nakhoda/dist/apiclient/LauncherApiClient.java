package org.nakhoda.dist.apiclient;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.pki.ClientTls;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Asks the API server as the administrator, or on a worker as its node, with nothing but the JDK's client: a launcher must
 * start in a moment.
 */
public final class LauncherApiClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String ADMINISTRATOR = "admin";
    private static final String NODE = "kubelet-client";

    private final List<URI> servers;
    private final HttpClient client;
    private volatile String distrust;

    public LauncherApiClient(URI server, Path pki) throws IOException, GeneralSecurityException {
        this(List.of(server), ClientTls.ofAdministrator(pki));
    }

    /**
     * As who this machine is to the cluster: a worker has no administrator's key, and turns to other masters that its agent has
     * noted where the one that it joined does not answer.
     */
    public static LauncherApiClient of(Settings settings, DataDirectoryLayout layout)
            throws IOException, GeneralSecurityException {
        List<URI> servers = new ArrayList<>(List.of(settings.apiServer()));
        Path noted = layout.node().resolve("masters");
        if (settings.worker() && Files.exists(noted)) {
            Files.readAllLines(noted).forEach(line -> servers.add(URI.create(line)));
        }
        return new LauncherApiClient(servers, ClientTls.of(layout.pki(), settings.worker() ? NODE : ADMINISTRATOR));
    }

    /** As this machine's node, as its agent does. */
    public static LauncherApiClient asNode(Settings settings, DataDirectoryLayout layout)
            throws IOException, GeneralSecurityException {
        return new LauncherApiClient(List.of(settings.apiServer()), ClientTls.of(layout.pki(), NODE));
    }

    private LauncherApiClient(List<URI> servers, SSLContext tls) {
        this.servers = List.copyOf(servers);
        this.client = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
    }

    /** Where the API server of this machine answers. */
    public static URI localServer(String apiAddress, int apiPort) {
        String host = apiAddress.equals("0.0.0.0") ? "127.0.0.1" : apiAddress;
        return URI.create("https://" + host + ":" + apiPort);
    }

    /** The body if the answer is 200. */
    public Optional<String> get(String path) throws InterruptedException {
        return ask(path).filter(response -> response.statusCode() == 200).map(HttpResponse::body);
    }

    /**
     * What a server says to one question.
     *
     * @param code 0 if none answers
     * @param body JSON, or a text that is not; empty if none answers
     */
    public record Response(int code, String body) {
        private static final String NEEDS_REPAIR = "NeedsRepair";

        public boolean ok() {
            return code == 200;
        }

        /** What the server says is wrong, if it says so in a {@code Status}. */
        public Optional<String> message() {
            return Optional.of(status().path("message").asString("")).filter(text -> !text.isBlank());
        }

        /** Whether it says that time alone will not mend it. */
        public boolean lasting() {
            return NEEDS_REPAIR.equals(status().at("/details/causes/0/reason").asString(""));
        }

        private JsonNode status() {
            try {
                return ok() ? Json.object() : Json.parse(body);
            } catch (JacksonException e) {
                return Json.object();
            }
        }
    }

    public Response answer(String path) throws InterruptedException {
        return ask(path)
                .map(response -> new Response(response.statusCode(), response.body()))
                .orElse(new Response(0, ""));
    }

    /** Why the last server that was asked is none of this cluster's, if it has shown that. */
    public Optional<String> distrust() {
        return Optional.ofNullable(distrust);
    }

    /** Empty if no server answers. */
    private Optional<HttpResponse<String>> ask(String path) throws InterruptedException {
        for (URI server : servers) {
            Optional<HttpResponse<String>> answer = ask(server, path);
            if (answer.isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    private Optional<HttpResponse<String>> ask(URI server, String path) throws InterruptedException {
        if (!listens(server)) {
            return Optional.empty();
        }
        try {
            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(server.resolve(path))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            distrust = null;
            return Optional.of(answer);
        } catch (SSLHandshakeException e) {
            distrust = server + " does not belong to the cluster whose certificates are on this machine ("
                    + e.getMessage() + ")";
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** To learn it from the client costs a hundred times as much, of processors that the starting server needs. */
    private static boolean listens(URI server) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), (int) TIMEOUT.toMillis());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Sends a JSON merge patch to the first server. */
    public Response patch(String path, JsonNode patch) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(servers.get(0).resolve(path))
                        .timeout(TIMEOUT)
                        .header("Content-Type", "application/merge-patch+json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(patch.toString()))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        return new Response(response.statusCode(), response.body());
    }

    public boolean ready() throws InterruptedException {
        return get("/readyz").isPresent();
    }

    public boolean nodeReady(String node) throws InterruptedException {
        return get("/api/v1/nodes/" + node).map(LauncherApiClient::isReadyNode).orElse(false);
    }

    /**
     * Whether the node's agent has said since a time that it is alive. A node that was ready when the cluster was stopped
     * counts as ready for a while after the next start, before its agent has said anything.
     */
    public boolean nodeAliveSince(String node, Instant time) throws InterruptedException {
        return get("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/" + node)
                .map(lease -> Json.parse(lease).at("/spec/renewTime").asString(""))
                .filter(renewed -> !renewed.isEmpty() && !Instant.parse(renewed).isBefore(time))
                .isPresent();
    }

    public static boolean isReadyNode(String body) {
        return isReadyNode(Json.parse(body));
    }

    public static boolean isReadyNode(JsonNode node) {
        for (JsonNode condition : node.at("/status/conditions")) {
            if ("Ready".equals(condition.path("type").asString(""))) {
                return "True".equals(condition.path("status").asString(""));
            }
        }
        return false;
    }
}
