package org.nakhoda.api.schema;

import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A field of a definition, or the element of a field's list or map. What the field refers to is looked up when it is
 * asked for; the description and the merge facts belong to the field.
 */
final class FieldSchema implements Schema {
    private final String owner;
    private final String field;
    private final Type type;
    private final String format;
    private final String reference;
    private final Schema items;
    private final Schema values;
    private final FieldNotation notation;
    private final String listType;
    private final boolean dropped;
    private final List<String> listMapKeys;
    private final String mapType;
    private final JsonNode defaultValue;

    private volatile Schema target;

    FieldSchema(String owner, String field, FieldNotation notation) {
        String text = notation.type();
        this.owner = owner;
        this.field = field;
        this.notation = notation;
        this.dropped = AlphaFields.isDropped(owner, field);
        this.type = typeOf(text);
        this.format = type == Type.OBJECT
                        || type == Type.ARRAY
                        || type == Type.BOOLEAN
                        || type == Type.ANY
                        || text.equals("string")
                ? null
                : text;
        this.reference = text.startsWith("#") ? text.substring(1) : null;
        this.items = text.startsWith("[]") ? new FieldSchema(owner, "", notation.element()) : null;
        this.values = text.startsWith("{}") ? new FieldSchema(owner, "", notation.element()) : null;
        this.listType = notation.attributes().get("list-type");
        this.listMapKeys = notation.listAttribute("list-map-keys");
        this.mapType = type == Type.ANY ? "atomic" : notation.attributes().get("map-type");
        String declaredDefault = notation.attributes().get("default");
        this.defaultValue = declaredDefault == null ? null : JsonNodeFactory.instance.stringNode(declaredDefault);
    }

    private static Type typeOf(String notation) {
        return switch (notation) {
            case "string", "date-time", "micro-time", "byte", "quantity" -> Type.STRING;
            case "boolean" -> Type.BOOLEAN;
            case "int32", "int64" -> Type.INTEGER;
            case "double" -> Type.NUMBER;
            case "int-or-string" -> Type.INT_OR_STRING;
            case "any" -> Type.ANY;
            default -> notation.startsWith("[]") ? Type.ARRAY : Type.OBJECT;
        };
    }

    private Schema target() {
        Schema known = target;
        if (known == null) {
            known = BuiltinSchemas.of(reference);
            target = known;
        }
        return known;
    }

    @Override
    public Type type() {
        return type;
    }

    @Override
    public String name() {
        return reference;
    }

    @Override
    public String description() {
        String own = field.isEmpty() ? "" : BuiltinSchemas.description(owner, field);
        return own.isEmpty() && reference != null ? target().description() : own;
    }

    @Override
    public String format() {
        return format;
    }

    @Override
    public Map<String, Schema> properties() {
        return reference == null ? Map.of() : target().properties();
    }

    @Override
    public Set<String> required() {
        return reference == null ? Set.of() : target().required();
    }

    @Override
    public Map<String, Schema> always() {
        return reference == null ? Map.of() : target().always();
    }

    @Override
    public Schema values() {
        return values;
    }

    @Override
    public Schema items() {
        return items;
    }

    @Override
    public String listType() {
        return listType;
    }

    @Override
    public List<String> listMapKeys() {
        return listMapKeys;
    }

    @Override
    public String mapType() {
        return reference == null || mapType != null ? mapType : target().mapType();
    }

    @Override
    public JsonNode defaultValue() {
        return defaultValue;
    }

    @Override
    public boolean omitsZero() {
        return notation.omitsZero();
    }

    @Override
    public boolean isDropped() {
        return dropped;
    }

    @Override
    public List<String> enumValues() {
        return notation.listAttribute("enum");
    }

    @Override
    public String patchStrategy() {
        return notation.attributes().get("patch-strategy");
    }

    @Override
    public String patchMergeKey() {
        return notation.attributes().get("patch-merge-key");
    }

    @Override
    public String toString() {
        return owner + "." + field;
    }
}
