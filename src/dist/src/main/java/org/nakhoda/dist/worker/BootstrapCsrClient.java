package org.nakhoda.dist.worker;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.join.JoinApiClient;
import tools.jackson.databind.JsonNode;

/** Asks for a certificate with a bootstrap token, and learns from the answer what time it is in the cluster. */
final class BootstrapCsrClient implements CertificateRequestWithKey.Requests {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int NOT_FOUND = 404;

    private final JoinApiClient api;
    private Optional<Instant> made = Optional.empty();

    BootstrapCsrClient(JoinApiClient api) {
        this.api = api;
    }

    /** When the cluster made the request, by its own clock. */
    Optional<Instant> made() {
        return made;
    }

    @Override
    public JsonNode create(JsonNode request) throws IOException, InterruptedException {
        JsonNode present = read(api.callAgain("POST", CertificateRequestWithKey.PATH, Optional.of(request), LIMIT));
        made = Timestamps.parse(present.at("/metadata/creationTimestamp").asString(""));
        return present;
    }

    @Override
    public Optional<JsonNode> get(String name) throws IOException, InterruptedException {
        JoinApiClient.Response response =
                api.callAgain("GET", CertificateRequestWithKey.PATH + "/" + name, Optional.empty(), LIMIT);
        return response.code() == NOT_FOUND ? Optional.empty() : Optional.of(read(response));
    }

    private static JsonNode read(JoinApiClient.Response response) throws IOException {
        if (!response.ok()) {
            throw new IOException(response.message());
        }
        return response.json().orElseThrow(() -> new IOException("the response is not JSON"));
    }
}
