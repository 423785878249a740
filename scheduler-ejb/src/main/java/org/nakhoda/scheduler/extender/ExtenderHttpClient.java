package org.nakhoda.scheduler.extender;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.connect.BoundedBody;
import org.nakhoda.client.connect.HttpClients;
import org.nakhoda.client.connect.PrivateKeyAlgorithmDetector;
import org.nakhoda.config.scheduler.ExtenderConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The HTTP connection to one scheduler extender. */
final class ExtenderHttpClient {
    /** A response may repeat the nodes of the request, so its limit is twice the request's size plus this. */
    private static final long MAX_ADDED_BYTES = 4 << 20;

    private final ExtenderConfiguration configuration;
    private final HttpClient client;

    ExtenderHttpClient(ExtenderConfiguration configuration) {
        this.configuration = configuration;
        JsonNode tls = configuration.tls();
        Config keys = new ConfigBuilder(Config.empty())
                .withTrustCerts(JsonTreeAccessors.flag(tls, "insecure"))
                .withCaCertFile(tls.path("caFile").asString(null))
                .withCaCertData(tls.path("caData").asString(null))
                .withClientCertFile(tls.path("certFile").asString(null))
                .withClientCertData(tls.path("certData").asString(null))
                .withClientKeyFile(tls.path("keyFile").asString(null))
                .withClientKeyData(tls.path("keyData").asString(null))
                .withClientKeyAlgo(
                        tls.has("keyFile")
                                ? PrivateKeyAlgorithmDetector.of(
                                        Path.of(tls.path("keyFile").asString()))
                                : PrivateKeyAlgorithmDetector.ofPem(new String(
                                        Base64.getMimeDecoder()
                                                .decode(tls.path("keyData").asString("")),
                                        StandardCharsets.US_ASCII)))
                .build();
        try {
            this.client = HttpClients.build(
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(SSLUtils.sslContext(keys)));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(
                    "the tlsConfig of the extender at " + configuration.urlPrefix() + " is invalid", e);
        }
    }

    /**
     * @throws IllegalStateException if there is no answer, or one that says so
     */
    JsonNode ask(String verb, JsonNode question) {
        URI url = URI.create(configuration.urlPrefix() + "/" + verb);
        byte[] request = Json.bytes(question);
        CompletableFuture<HttpResponse<byte[]>> sent = client.sendAsync(
                HttpRequest.newBuilder(url)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(request))
                        .build(),
                BoundedBody.bytes(MAX_ADDED_BYTES + 2L * request.length));
        String fault;
        try {
            HttpResponse<byte[]> response = sent.get(configuration.timeout().toNanos(), TimeUnit.NANOSECONDS);
            JsonNode answer =
                    response.statusCode() == HttpURLConnection.HTTP_OK ? Json.parseSent(response.body()) : null;
            fault = answer == null
                    ? "HTTP status " + response.statusCode()
                    : field(answer, "Error").asString("");
            if (fault.isEmpty()) {
                return answer;
            }
        } catch (ExecutionException e) {
            fault = e.getCause().toString();
        } catch (TimeoutException e) {
            sent.cancel(true);
            fault = "no response within " + configuration.timeout().toMillis() + " ms";
        } catch (JacksonException e) {
            fault = "its response is not JSON";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fault = "interrupted";
        }
        throw new IllegalStateException("the extender at " + url + " failed: " + fault);
    }

    /** In any case of letters, as Go reads it. */
    static JsonNode field(JsonNode object, String name) {
        return object.propertyNames().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(object::path)
                .filter(value -> !value.isNull())
                .orElse(MissingNode.getInstance());
    }
}
