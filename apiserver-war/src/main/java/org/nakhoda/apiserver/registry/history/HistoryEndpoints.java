package org.nakhoda.apiserver.registry.history;

import java.time.InstantSource;
import java.util.List;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Route;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/** {@code /nakhoda/history/changes} and {@code /nakhoda/history/difference}, as JSON or with {@code format=text}. */
public final class HistoryEndpoints implements Route {
    private static final List<String> CHANGES = List.of("nakhoda", "history", "changes");
    private static final List<String> DIFFERENCE = List.of("nakhoda", "history", "difference");

    private final ChangeTimeline changes;
    private final ObjectDiff differences;

    public HistoryEndpoints(ClusterStore store, Catalogue catalogue, Authorizer authorizer) {
        this.changes = new ChangeTimeline(store, catalogue, authorizer);
        this.differences = new ObjectDiff(store, catalogue, authorizer, InstantSource.system());
    }

    @Override
    public List<String> paths() {
        return List.of("/" + String.join("/", CHANGES), "/" + String.join("/", DIFFERENCE));
    }

    @Override
    public boolean matches(ApiRequest request) {
        return request.method().equals("GET")
                && (request.path().equals(CHANGES) || request.path().equals(DIFFERENCE));
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        boolean text = asText(request);
        if (request.path().equals(DIFFERENCE)) {
            ObjectNode answer = differences.answer(request);
            return text ? ApiResponse.text(200, HistoryTextFormat.difference(answer)) : ApiResponse.json(200, answer);
        }
        ObjectNode answer = changes.answer(request);
        boolean everywhere = request.parameter("namespace").orElse("").isEmpty();
        return text
                ? ApiResponse.text(200, HistoryTextFormat.changes(answer, everywhere))
                : ApiResponse.json(200, answer);
    }

    private static boolean asText(ApiRequest request) {
        String format = request.parameter("format").orElse("");
        return switch (format) {
            case "", "json" -> false;
            case "text" -> true;
            default -> throw ApiException.badRequest("format: \"" + format + "\" is neither json nor text");
        };
    }
}
