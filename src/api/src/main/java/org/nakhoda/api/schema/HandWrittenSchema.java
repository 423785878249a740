package org.nakhoda.api.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The schema of a kind that is not in Kubernetes' own OpenAPI document, or of one of its fields. */
public record HandWrittenSchema(
        Type type,
        String name,
        String description,
        String format,
        Map<String, Schema> properties,
        Schema values,
        Schema items)
        implements Schema {

    public static Schema text(String description) {
        return new HandWrittenSchema(Type.STRING, null, description, null, Map.of(), null, null);
    }

    public static Schema time(String description) {
        return new HandWrittenSchema(Type.STRING, null, description, "date-time", Map.of(), null, null);
    }

    public static Schema flag(String description) {
        return new HandWrittenSchema(Type.BOOLEAN, null, description, null, Map.of(), null, null);
    }

    public static Schema integer(String description) {
        return new HandWrittenSchema(Type.INTEGER, null, description, "int64", Map.of(), null, null);
    }

    public static Schema number(String description) {
        return new HandWrittenSchema(Type.NUMBER, null, description, "double", Map.of(), null, null);
    }

    public static Schema texts(String description) {
        return map(description, text(""));
    }

    public static Schema map(String description, Schema values) {
        return new HandWrittenSchema(Type.OBJECT, null, description, null, Map.of(), values, null);
    }

    public static Schema list(String description, Schema items) {
        return new HandWrittenSchema(Type.ARRAY, null, description, null, Map.of(), null, items);
    }

    public static Schema object(String description, Map<String, Schema> properties) {
        return new HandWrittenSchema(Type.OBJECT, null, description, null, properties, null, null);
    }

    /** Of a kind, with what all kinds have. */
    public static Schema kind(String name, String description, Map<String, Schema> properties) {
        Schema any = BuiltinSchemas.of("io.k8s.api.core.v1.ComponentStatus");
        Map<String, Schema> all = new LinkedHashMap<>();
        for (String field : List.of("apiVersion", "kind", "metadata")) {
            all.put(field, any.properties().get(field));
        }
        all.putAll(properties);
        return new HandWrittenSchema(Type.OBJECT, name, description, null, all, null, null);
    }

    @Override
    public Set<String> required() {
        return Set.of();
    }

    @Override
    public String listType() {
        return null;
    }

    @Override
    public List<String> listMapKeys() {
        return List.of();
    }

    @Override
    public String patchStrategy() {
        return null;
    }

    @Override
    public String patchMergeKey() {
        return null;
    }
}
