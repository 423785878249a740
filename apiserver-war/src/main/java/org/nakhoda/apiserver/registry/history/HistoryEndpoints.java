package org.nakhoda.apiserver.registry.history;

import java.time.InstantSource;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/** {@code /nakhoda/history/changes} and {@code /nakhoda/history/difference}, as JSON or with {@code format=text}. */
public final class HistoryEndpoints {

    private final ChangeTimeline changes;
    private final ObjectDiff differences;

    public HistoryEndpoints(ClusterStore store, Catalogue catalogue, Authorizer authorizer) {
        this.changes = new ChangeTimeline(store, catalogue, authorizer);
        this.differences = new ObjectDiff(store, catalogue, authorizer, InstantSource.system());
    }

    public ApiResponse difference(ApiRequest request) {
        boolean text = asText(request);
        ObjectNode answer = differences.answer(request);
        return text ? ApiResponse.text(200, HistoryTextFormat.difference(answer)) : ApiResponse.json(200, answer);
    }

    public ApiResponse changes(ApiRequest request) {
        boolean text = asText(request);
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
