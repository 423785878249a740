package org.nakhoda.it.comparison;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Random structural schemas, and values that fit them or nearly do. The same seed gives the same ones. */
final class RandomSchemas {
    /** Among them a CEL keyword, names that CEL escapes, and the names of an object's own fields. */
    private static final List<String> NAMES = List.of("a", "b", "c", "namespace", "x-y", "kind", "metadata");

    private static final Map<String, List<String>> VALUES = Map.of(
            "string",
                    List.of("''", "a", "abc", "'7'", "'5%'", "'2020-01-01T00:00:00Z'", "1h", "YQ==", "10.0.0.1", "é😀"),
            "integer", List.of("0", "1", "-1", "7", "4294967296", "2.0"),
            "number", List.of("0", "0.5", "-1.5", "7", "1.0e+20"),
            "boolean", List.of("true", "false"));

    private static final Map<String, List<String>> CONSTRAINTS = Map.of(
            "string",
                    List.of(
                            "minLength: 1",
                            "maxLength: 2",
                            "pattern: '^a'",
                            "enum: [a, abc]",
                            "format: date-time",
                            "format: duration",
                            "format: byte",
                            "format: ipv4",
                            "not: {enum: [a]}",
                            "oneOf: [{minLength: 1}, {maxLength: 1}]"),
            "integer",
                    List.of(
                            "minimum: 0",
                            "maximum: 7, exclusiveMaximum: true",
                            "multipleOf: 7",
                            "format: int32",
                            "enum: [0, 7]",
                            "anyOf: [{maximum: 0}, {minimum: 7}]"),
            "number",
                    List.of(
                            "minimum: 0, exclusiveMinimum: true",
                            "multipleOf: 0.5",
                            "enum: [0.5, 7]",
                            "allOf: [{minimum: 0}, {maximum: 7}]"),
            "boolean", List.of("enum: [true]"),
            "array", List.of("minItems: 1", "maxItems: 2", "x-kubernetes-list-type: atomic"),
            "object", List.of("minProperties: 1", "maxProperties: 1", "x-kubernetes-map-type: atomic"));

    private static final Map<String, List<String>> RULES = Map.of(
            "string", List.of("self == oldSelf", "string(self) != 'a'"),
            "integer", List.of("self >= oldSelf", "self % 2 == 1", "7 / self > 0"),
            "number", List.of("self < 1.0", "self > 0"),
            "boolean", List.of("self", "self || !oldSelf"),
            "array", List.of("size(self) != 1", "self.all(e, e != null)", "self == oldSelf"),
            "object",
                    List.of(
                            "self == oldSelf",
                            "has(self.a)",
                            "!has(self.__namespace__) || has(self.b)",
                            "!has(self.x__dash__y)",
                            "has(self.a) == has(oldSelf.a)"));

    private static final List<String> SCALARS = List.of("string", "integer", "number", "boolean");
    private static final List<String> MISFITS = List.of(
            "null",
            "null",
            "a",
            "1",
            "0.5",
            "true",
            "[]",
            "[null]",
            "{}",
            "{a: null}",
            "{z: {a: 1}}",
            "[{a: 1, z: 2}]");

    private final Random random;

    RandomSchemas(long seed) {
        // neighbouring seeds would begin alike
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** The schema of an object with named fields. */
    ObjectNode object(int depth) {
        ObjectNode schema = Json.object().put("type", "object");
        ObjectNode properties = schema.putObject("properties");
        for (int fields = 1 + random.nextInt(3); fields > 0; fields--) {
            properties.set(any(NAMES), schema(depth - 1));
        }
        if (chance(20)) {
            schema.putArray("required").add(any(List.copyOf(properties.propertyNames())));
        }
        if (chance(15)) {
            schema.put("x-kubernetes-preserve-unknown-fields", true);
        }
        return schema;
    }

    private ObjectNode schema(int depth) {
        ObjectNode schema =
                switch (random.nextInt(depth <= 0 ? 6 : 13)) {
                    case 0, 1, 2, 3 -> Json.object().put("type", any(SCALARS));
                    case 4 -> Json.object().put("x-kubernetes-int-or-string", true);
                    case 5 -> parse(any(List.of("", "type: object, ")) + "x-kubernetes-preserve-unknown-fields: true");
                    case 6, 7 -> object(depth);
                    case 8, 9 -> Json.object().put("type", "object").set("additionalProperties", schema(depth - 1));
                    case 10 ->
                        Json.object()
                                .put("type", "array")
                                .put("x-kubernetes-list-type", "set")
                                .set("items", Json.object().put("type", any(SCALARS)));
                    case 11 -> listMap(depth);
                    default -> Json.object().put("type", "array").set("items", schema(depth - 1));
                };
        String type = schema.path("type").asString("");
        if (!type.isEmpty() && chance(35)) {
            parse(any(CONSTRAINTS.get(type)))
                    .properties()
                    .forEach(constraint -> schema.putIfAbsent(constraint.getKey(), constraint.getValue()));
        }
        if (!type.isEmpty() && chance(15)) {
            schema.putArray("x-kubernetes-validations").addObject().put("rule", any(RULES.get(type)));
        }
        if (chance(25)) {
            schema.put("nullable", true);
        }
        if (chance(20)) {
            schema.set("default", value(schema, 0));
        }
        return schema;
    }

    private ObjectNode listMap(int depth) {
        ObjectNode item = object(depth);
        item.withObjectProperty("properties").set("a", parse("type: string" + any(List.of("", ", default: a"))));
        item.putArray("required").add("a");
        return parse("type: array, maxItems: 8, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [a]")
                .set("items", item);
    }

    /** @param misfits the percentage of places that get a null, another type or an unknown field */
    JsonNode value(JsonNode schema, int misfits) {
        String type = schema.path("type").asString("");
        if (chance(misfits) || (type.isEmpty() && !schema.has("x-kubernetes-int-or-string"))) {
            return Yaml.parse(any(MISFITS));
        }
        if (type.equals("array")) {
            ArrayNode items = Json.array();
            IntStream.range(0, random.nextInt(4)).forEach(i -> items.add(value(schema.path("items"), misfits)));
            return items;
        }
        if (!type.equals("object")) {
            return Yaml.parse(any(VALUES.get(type.isEmpty() ? any(List.of("string", "integer")) : type)));
        }
        ObjectNode object = Json.object();
        for (String name : NAMES) {
            if (schema.path("properties").has(name) && chance(70)) {
                object.set(name, value(schema.path("properties").path(name), misfits));
            } else if (schema.has("additionalProperties") && chance(20)) {
                object.set(name, value(schema.path("additionalProperties"), misfits));
            }
        }
        return chance(misfits) ? object.set("z", Yaml.parse(any(MISFITS))) : object;
    }

    private static ObjectNode parse(String fields) {
        return Yaml.parse("{" + fields + "}").asObject();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }
}
