package org.nakhoda.it.comparison;

import java.util.List;
import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.schema.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Values that a schema allows, for fields that no sample has. */
final class GeneratedValues {
    private static final int DEEP = 4;

    private GeneratedValues() {}

    static List<Variant> valuesOf(Schema schema) {
        return List.of(
                new Variant("a value", value(schema, 0)),
                new Variant("null", Json.mapper().nullNode()),
                new Variant("misspelt", Json.mapper().valueToTree("Bad_Value!")),
                new Variant("negative", Json.mapper().valueToTree(-1)));
    }

    private static JsonNode value(Schema schema, int depth) {
        return switch (schema.type()) {
            case OBJECT, ANY -> object(schema, depth);
            case ARRAY -> depth > DEEP ? Json.array() : Json.array().add(value(schema.items(), depth + 1));
            case STRING -> Json.mapper().valueToTree(text(schema.format()));
            case INTEGER, NUMBER, INT_OR_STRING -> Json.mapper().valueToTree(1);
            case BOOLEAN -> Json.mapper().valueToTree(true);
        };
    }

    private static String text(String format) {
        return switch (format == null ? "" : format) {
            case "date-time" -> "2026-01-02T03:04:05Z";
            case "micro-time" -> "2026-01-02T03:04:05.000001Z";
            case "byte" -> "AAE=";
            case "quantity" -> "1";
            default -> "x";
        };
    }

    private static ObjectNode object(Schema schema, int depth) {
        ObjectNode object = Json.object();
        if (depth > DEEP) {
            return object;
        }
        for (Map.Entry<String, Schema> field : schema.properties().entrySet()) {
            object.set(field.getKey(), value(field.getValue(), depth + 1));
        }
        if (schema.values() != null) {
            object.set("k", value(schema.values(), depth + 1));
        }
        return object;
    }
}
