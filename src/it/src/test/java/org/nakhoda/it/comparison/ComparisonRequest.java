package org.nakhoda.it.comparison;

import java.util.Map;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * One request, and what is interesting about it.
 *
 * @param kind whose answers are judged together
 * @param topic what is tried: a verb, a part of an object, a way to ask
 * @param place the field that is another one, or what stands for it
 * @param variant how it is another one
 * @param body JSON is written as protobuf if the content type says so; anything else is sent as it is
 */
record ComparisonRequest(
        String kind,
        String topic,
        String place,
        String variant,
        String method,
        String uri,
        String accept,
        String contentType,
        String body) {
    static final String JSON = "application/json";

    /** Without a body. */
    static ComparisonRequest of(String kind, String topic, String place, String variant, String method, String uri) {
        return new ComparisonRequest(kind, topic, place, variant, method, uri, JSON, "", "");
    }

    ComparisonRequest with(String type, String text) {
        return new ComparisonRequest(kind, topic, place, variant, method, uri, accept, type, text);
    }

    ComparisonRequest with(String type, JsonNode value) {
        return with(type, Json.mapper().writeValueAsString(value));
    }

    ComparisonRequest with(JsonNode object) {
        return with(JSON, object);
    }

    ComparisonRequest accepting(String mediaType) {
        return new ComparisonRequest(kind, topic, place, variant, method, uri, mediaType, contentType, body);
    }

    /** Tells it from all others. */
    String key() {
        return kind + " | " + topic + " | " + place + " | " + variant;
    }

    /** Whether it is one of a share of all questions: the same ones each time. */
    boolean isAmong(int share) {
        return Math.floorMod(key().hashCode(), share) == 0;
    }

    Map<String, String> headers() {
        return Map.of("Accept", accept);
    }
}
