package org.nakhoda.dist.user;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.join.JoinApiClient;
import tools.jackson.databind.JsonNode;

/** Sends CertificateSigningRequests as the administrator, and approves them. */
record ApprovingCsrClient(JoinApiClient api) implements CertificateRequestWithKey.Requests {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Override
    public JsonNode create(JsonNode request) throws IOException, InterruptedException {
        JsonNode created = send("POST", CertificateRequestWithKey.PATH, Optional.of(request));
        created.withObjectProperty("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Approved")
                .put("status", "True")
                .put("reason", "NakhodaUserAdd");
        return send(
                "PUT",
                CertificateRequestWithKey.PATH + "/"
                        + created.at("/metadata/name").asString() + "/approval",
                Optional.of(created));
    }

    @Override
    public Optional<JsonNode> get(String name) throws IOException, InterruptedException {
        return Optional.of(send("GET", CertificateRequestWithKey.PATH + "/" + name, Optional.empty()));
    }

    private JsonNode send(String method, String path, Optional<JsonNode> body)
            throws IOException, InterruptedException {
        JoinApiClient.Response response = api.callAgain(method, path, body, TIMEOUT);
        if (!response.ok()) {
            throw new IOException(response.message());
        }
        return response.json().orElseThrow(() -> new IOException("the response is not JSON"));
    }
}
