package org.nakhoda.api.schema;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A named, shared object schema. Its fields are made when they are first looked at, which also ends recursion. */
final class SchemaDefinition implements Schema {
    /** The key under which a definition has its own {@code x-kubernetes-map-type}. */
    private static final String MAP_TYPE = "";

    private final String name;
    private final ObjectNode packed;
    private final String mapType;
    private volatile Fields fields;

    SchemaDefinition(String name, ObjectNode packed) {
        this.name = name;
        this.packed = packed;
        this.mapType = packed.path(MAP_TYPE).asString(null);
    }

    private Fields fields() {
        Fields known = fields;
        if (known == null) {
            known = Fields.unpack(name, packed);
            fields = known;
        }
        return known;
    }

    @Override
    public Type type() {
        return Type.OBJECT;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return BuiltinSchemas.description(name, "");
    }

    @Override
    public String format() {
        return null;
    }

    @Override
    public Map<String, Schema> properties() {
        return fields().properties;
    }

    @Override
    public Set<String> required() {
        return fields().required;
    }

    @Override
    public Map<String, Schema> always() {
        return fields().always;
    }

    @Override
    public Schema values() {
        return null;
    }

    @Override
    public Schema items() {
        return null;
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
    public String mapType() {
        return mapType;
    }

    @Override
    public String patchStrategy() {
        return null;
    }

    @Override
    public String patchMergeKey() {
        return null;
    }

    @Override
    public String toString() {
        return name;
    }

    private record Fields(Map<String, Schema> properties, Set<String> required, Map<String, Schema> always) {
        static Fields unpack(String name, ObjectNode packed) {
            Map<String, Schema> properties = new LinkedHashMap<>();
            Set<String> required = new LinkedHashSet<>();
            Map<String, Schema> always = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> entry : packed.properties()) {
                if (entry.getKey().equals(MAP_TYPE)) {
                    continue;
                }
                FieldNotation notation = FieldNotation.parse(entry.getValue().asString());
                Schema field = new FieldSchema(name, entry.getKey(), notation);
                properties.put(entry.getKey(), field);
                if (notation.required()) {
                    required.add(entry.getKey());
                }
                if (notation.always() && !field.isDropped()) {
                    always.put(entry.getKey(), field);
                }
            }
            return new Fields(
                    Collections.unmodifiableMap(properties),
                    Collections.unmodifiableSet(required),
                    Collections.unmodifiableMap(always));
        }
    }
}
