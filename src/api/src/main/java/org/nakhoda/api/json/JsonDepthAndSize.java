package org.nakhoda.api.json;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/** How deep and how large a value is, for limits. */
public final class JsonDepthAndSize {
    private JsonDepthAndSize() {}

    /** How many levels of objects and arrays a value has; 0 for a scalar. */
    public static int depth(JsonNode value) {
        int deepest = 0;
        for (JsonNode child : value) {
            deepest = Math.max(deepest, depth(child));
        }
        return value.isContainer() ? deepest + 1 : 0;
    }

    /** About how many characters a value takes. */
    public static long size(JsonNode value) {
        if (!value.isContainer()) {
            return value.isString() ? value.stringValue().length() + 2L : 8;
        }
        long size = 2;
        for (JsonNode child : value) {
            size += 1 + size(child);
        }
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> field : value.properties()) {
                size += field.getKey().length() + 3L;
            }
        }
        return size;
    }
}
