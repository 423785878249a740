package org.nakhoda.apiserver.console.view;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.metrics.MetricsKinds;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.LeaderForwarding;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Sends a view's requests to the API, or to the leading master, in the caller's name. */
final class SubrequestClient {
    private static final int LARGEST = 64 * 1024 * 1024;

    /** What only the leading master knows. */
    private static final RequestInfo MEASUREMENTS =
            new RequestInfo("list", MetricsKinds.GROUP, "", "pods", "", "", "", List.of());

    private final ApiRouter api;
    private final LeaderForwarding forwarding;

    SubrequestClient(ApiRouter api, LeaderForwarding forwarding) {
        this.api = api;
        this.forwarding = forwarding;
    }

    /**
     * A GET that is authorized and audited like the caller's own.
     *
     * @throws ApiException as the API refuses it
     */
    JsonNode get(ApiRequest view, List<String> path, Map<String, List<String>> query, String accept) {
        // whom the caller impersonates is the caller by now
        ApiRequest request = request(view, path, query, accept, new Credentials(null, null));
        return read(forwarding.instead(request, api.describe(request)).orElseGet(() -> api.handle(request)));
    }

    /**
     * The same view, once, as the master that measures gives it.
     *
     * @return empty if that is this one
     */
    Optional<JsonNode> ofTheLeader(ApiRequest view) {
        Map<String, List<String>> query = new HashMap<>(view.query());
        query.remove("watch");
        // by its credentials a request that was sent on once is not sent on again
        ApiRequest request = request(view, view.path(), query, ApiResponse.JSON, view.credentials());
        return forwarding.instead(request, MEASUREMENTS).map(SubrequestClient::read);
    }

    private static ApiRequest request(
            ApiRequest view,
            List<String> path,
            Map<String, List<String>> query,
            String accept,
            Credentials credentials) {
        Map<String, String> headers = new HashMap<>(Map.of("accept", accept));
        view.header("user-agent").ifPresent(agent -> headers.put("user-agent", agent));
        return new ApiRequest("GET", path, query, headers, new byte[0], credentials, view.caller());
    }

    private static JsonNode read(ApiResponse response) {
        JsonNode answer;
        try {
            answer = Json.parseRepeating(bytes(response.body()));
        } catch (JacksonException e) {
            answer = null;
        }
        if (answer != null && response.status() == 200 && answer.isObject()) {
            return answer;
        }
        if (answer != null && JsonTreeAccessors.text(answer, "kind").equals("Status")) {
            throw ApiException.passedOn(
                    response.status(),
                    JsonTreeAccessors.text(answer, "reason"),
                    JsonTreeAccessors.text(answer, "message"),
                    JsonTreeAccessors.childOrNull(answer, "details"));
        }
        throw unavailable("responded with status " + response.status() + " and no list");
    }

    private static byte[] bytes(Body body) {
        if (body instanceof Body.Whole whole) {
            return whole.bytes();
        }
        Bounded out = new Bounded();
        if (body instanceof Body.Streamed streamed) {
            try {
                streamed.writer().write(out);
            } catch (IOException | UncheckedIOException e) {
                throw unavailable("closed the connection: " + e.getMessage());
            }
        } else {
            body.drop();
        }
        return out.toByteArray();
    }

    private static ApiException unavailable(String what) {
        return ApiException.of(Reason.SERVICE_UNAVAILABLE, "the server of this kind " + what);
    }

    private static final class Bounded extends ByteArrayOutputStream {
        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            if (count + length > LARGEST) {
                throw ApiException.badRequest(
                        "the list is larger than 64 MiB; narrow it by namespace or labelSelector");
            }
            super.write(bytes, from, length);
        }
    }
}
