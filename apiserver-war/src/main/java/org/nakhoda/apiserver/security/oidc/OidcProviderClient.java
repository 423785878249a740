package org.nakhoda.apiserver.security.oidc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.connect.BoundedBody;
import org.nakhoda.client.connect.HttpClients;
import org.nakhoda.config.settings.LoginSettings.Oidc;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Calls the OpenID Connect provider, over TLS only. Where that fails, SERVICE_UNAVAILABLE is thrown. */
public final class OidcProviderClient {
    static final Duration PATIENCE = Duration.ofSeconds(10);
    static final int OK = 200;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final String issuer;
    private final URI discovery;
    private final Executor executor;
    private final SSLContext tls;
    private final Object clientLock = new Object();

    @GuardedBy("clientLock")
    private HttpClient client;

    record Answer(int status, JsonNode json) {}

    /** @throws IllegalArgumentException if the file of its authorities cannot be used */
    public OidcProviderClient(Oidc settings, Executor executor) {
        this(settings.issuer(), Optional.empty(), settings.caFile().map(OidcProviderClient::trusting), executor);
    }

    /**
     * @param discovery where the discovery document is, unless it is below the issuer's URL
     * @param tls empty for Java's trust store
     */
    OidcProviderClient(String issuer, Optional<URI> discovery, Optional<SSLContext> tls, Executor executor) {
        this.issuer = issuer;
        this.discovery = discovery.orElseGet(
                () -> URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration"));
        this.executor = executor;
        this.tls = tls.orElse(null);
    }

    private static SSLContext trusting(Path file) {
        try {
            return trusting(Files.readAllBytes(file));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "oidc-ca-file " + file + ": cannot read PEM certificates from it: " + e, e);
        }
    }

    static SSLContext trusting(byte[] pem) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (Certificate authority : Pem.certificates(pem)) {
            trusted.setCertificateEntry("ca" + trusted.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    String issuer() {
        return issuer;
    }

    /** What it says of itself (OpenID Connect Discovery 1.0, section 4). */
    JsonNode description() {
        JsonNode description = document(discovery);
        String reported = description.path("issuer").stringValue("");
        if (!reported.equals(issuer)) {
            throw unavailable("reports the issuer \"" + reported
                    + "\", which must equal the configured one (oidc-issuer-url or issuer.url)");
        }
        return description;
    }

    /** One of the addresses in its description. */
    URI endpoint(JsonNode description, String name) {
        String address = description.path(name).stringValue("");
        try {
            URI endpoint = URI.create(address);
            if ("https".equals(endpoint.getScheme()) && endpoint.getHost() != null) {
                return endpoint;
            }
        } catch (IllegalArgumentException e) {
            // said below
        }
        throw unavailable("has a " + name + " that is not an https URL: \"" + address + "\"");
    }

    JsonNode document(URI address) {
        Answer answer = send(HttpRequest.newBuilder(address));
        if (answer.status() != OK || !answer.json().isObject()) {
            throw unavailable("responded to " + address + " with status " + answer.status() + " and no document");
        }
        return answer.json();
    }

    Answer send(HttpRequest.Builder request) {
        CompletableFuture<HttpResponse<byte[]>> asked = client().sendAsync(
                        request.header("Accept", "application/json")
                                .timeout(PATIENCE)
                                .build(),
                        BoundedBody.bytes(MAX_RESPONSE_BYTES));
        try {
            HttpResponse<byte[]> response = asked.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            return new Answer(response.statusCode(), json(response.body()));
        } catch (ExecutionException e) {
            throw unavailable("cannot be reached: " + e.getCause());
        } catch (TimeoutException e) {
            throw unavailable("did not respond within " + PATIENCE.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("did not respond before the request was interrupted");
        } finally {
            asked.cancel(true);
        }
    }

    private static JsonNode json(byte[] body) {
        try {
            return Json.parse(body);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    private HttpClient client() {
        synchronized (clientLock) {
            if (client == null) {
                HttpClient.Builder builder =
                        HttpClient.newBuilder().executor(executor).version(HttpClient.Version.HTTP_1_1);
                client = HttpClients.build(tls == null ? builder : builder.sslContext(tls));
            }
            return client;
        }
    }

    ApiException unavailable(String why) {
        return ApiException.tryAgain(
                Reason.SERVICE_UNAVAILABLE, "the OpenID Connect provider " + issuer + " " + why, 2, "");
    }
}
