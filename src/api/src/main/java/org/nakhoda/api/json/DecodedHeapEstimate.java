package org.nakhoda.api.json;

import java.util.OptionalLong;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/**
 * Estimates the heap that a JSON document takes as a tree or as typed objects, without building either. The length of the text is
 * no measure: {@code {},} has three bytes and becomes hundreds.
 */
public final class DecodedHeapEstimate {
    /** What YAML aliases, or the {@code copy} operations of a JSON patch, may add to a document. */
    public static final long MAX_COPIED = 8L << 20;

    private static final int OBJECT = 250;
    private static final int ARRAY = 60;
    private static final int SCALAR = 50;
    private static final int PROPERTY = 20;

    private DecodedHeapEstimate() {}

    /** In bytes, for well-formed JSON. */
    public static long of(byte[] json) {
        return without(Set.of(), json);
    }

    /** Empty if the text is not JSON. */
    public static OptionalLong ifJson(byte[] text) {
        try {
            return OptionalLong.of(of(text));
        } catch (JacksonException malformed) {
            return OptionalLong.empty();
        }
    }

    /** The same for a reader that skips all properties with these names. */
    public static long without(Set<String> skipped, byte[] json) {
        long size = json.length;
        try (JsonParser parser = Json.parser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME && skipped.contains(parser.currentName())) {
                    parser.nextToken();
                    long start = parser.currentLocation().getByteOffset();
                    parser.skipChildren();
                    size -= parser.currentLocation().getByteOffset() - start;
                } else {
                    size += of(token);
                }
            }
        }
        return size;
    }

    /** The same for a tree. */
    public static long of(JsonNode node) {
        long size = (long) of(node.asToken())
                + (node.isString() ? node.stringValue().length() : 0);
        for (String name : node.propertyNames()) {
            size += PROPERTY + name.length();
        }
        for (JsonNode child : node) {
            size += of(child);
        }
        return size;
    }

    private static int of(JsonToken token) {
        return switch (token) {
            case START_OBJECT -> OBJECT;
            case START_ARRAY -> ARRAY;
            case END_OBJECT, END_ARRAY -> 0;
            case PROPERTY_NAME -> PROPERTY;
            default -> SCALAR;
        };
    }
}
