package org.nakhoda.api.core;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the JSON that some legacy annotations hold. */
final class AnnotationJson {
    private AnnotationJson() {}

    /** Empty if the text is not JSON. */
    static Optional<JsonNode> parse(String text) {
        try {
            return Optional.of(Json.parseSent(text.getBytes(StandardCharsets.UTF_8)));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** Null counts as an empty list, as in Go. */
    static boolean isListOfObjects(JsonNode value) {
        return value.isNull() || value.isArray() && value.valueStream().allMatch(JsonNode::isObject);
    }
}
