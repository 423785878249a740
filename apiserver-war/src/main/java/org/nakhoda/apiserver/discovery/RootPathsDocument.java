package org.nakhoda.apiserver.discovery;

import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The document at {@code /}, which lists the paths that the server serves. */
public final class RootPathsDocument {
    private RootPathsDocument() {}

    public static ApiResponse document(Stream<String> paths) {
        ObjectNode document = Json.object();
        ArrayNode list = document.putArray("paths");
        paths.distinct().sorted().forEach(list::add);
        return ApiResponse.json(200, document);
    }
}
