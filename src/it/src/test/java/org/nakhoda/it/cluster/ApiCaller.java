package org.nakhoda.it.cluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/** Sends requests to one API server with one set of credentials. Paths are sent as written, and nothing is retried or redirected. */
public final class ApiCaller {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Config config;
    private final HttpClient http;
    private final String server;
    private final Map<String, String> headers;

    /** A response with its whole body. */
    public record Response(int code, HttpHeaders headers, String body) {
        public boolean isSuccess() {
            return code / 100 == 2;
        }

        /** Whether authentication, authorization or admission denied the request. */
        public boolean isDenied() {
            return code == 401 || code == 403;
        }

        /** The body of a response that must be a success. */
        public JsonNode json() {
            if (!isSuccess()) {
                throw new AssertionError("the request failed: " + this);
            }
            return Json.parse(body);
        }

        @Override
        public String toString() {
            return code + " " + body.substring(0, Math.min(body.length(), 400)).replaceAll("\\s+", " ");
        }
    }

    private ApiCaller(Config config, HttpClient http, String server, Map<String, String> headers) {
        this.config = config;
        this.http = http;
        this.server = server;
        this.headers = Map.copyOf(headers);
    }

    /** The user and the server of the kubeconfig's current context. */
    public static ApiCaller of(Path kubeconfig) {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        ApiCaller caller =
                new ApiCaller(config, client(config), config.getMasterUrl().replaceFirst("/$", ""), Map.of());
        return config.getAutoOAuthToken() == null ? caller : caller.withToken(config.getAutoOAuthToken());
    }

    /** The same server, without any credentials. */
    public ApiCaller anonymous() {
        return withCertificate(null, null);
    }

    /** The same server, with only this client certificate and key in PEM. */
    public ApiCaller withCertificate(String certificate, String key) {
        Config other = new ConfigBuilder(config)
                .withClientCertData(certificate)
                .withClientKeyData(key)
                .withClientKeyAlgo("EC")
                .build();
        return new ApiCaller(other, client(other), server, Map.of());
    }

    public ApiCaller withToken(String token) {
        return withHeader("Authorization", "Bearer " + token);
    }

    public ApiCaller withHeader(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new ApiCaller(config, http, server, more);
    }

    /** The same credentials at another master, such as {@code https://10.0.0.2:6443}. */
    public ApiCaller at(String master) {
        return new ApiCaller(config, http, master, headers);
    }

    private static HttpClient client(Config config) {
        try {
            return HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(SSLUtils.sslContext(SSLUtils.keyManagers(config), SSLUtils.trustManagers(config)))
                    .build();
        } catch (IOException | GeneralSecurityException e) {
            throw new AssertionError("the credentials cannot be used", e);
        }
    }

    public Response get(String target) {
        return send("GET", target, "");
    }

    /**
     * @param target path and query. A watch that is accepted is closed at once and has an empty body
     * @param body JSON, sent as a merge patch with PATCH; may be empty
     */
    public Response send(String method, String target, String body) {
        HttpResponse<InputStream> response = open(method, target, body);
        boolean streams = response.statusCode() == 200 && (target.contains("watch=true") || target.contains("/watch/"));
        try (InputStream in = response.body()) {
            String text = streams ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new Response(response.statusCode(), response.headers(), text);
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + target, e);
        }
    }

    /** Returns when the headers have arrived; the caller closes the body. */
    public HttpResponse<InputStream> open(String method, String target, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + target))
                .timeout(TIMEOUT)
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header(
                    "Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
        }
        headers.forEach(request::header);
        try {
            return http.send(request.build(), BodyHandlers.ofInputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + target, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
