package org.nakhoda.apiserver.discovery.openapi;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.api.schema.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects the named schemas of one document: the kinds' own and everything that they refer to. Used once, by one thread. */
final class SchemaDefinitions {
    static final String DELETE_OPTIONS = BuiltinSchemas.META + "DeleteOptions";
    static final String STATUS = BuiltinSchemas.META + "Status";
    static final String PATCH = BuiltinSchemas.META + "Patch";

    private static final String QUANTITY = "io.k8s.apimachinery.pkg.api.resource.Quantity";
    private static final String INT_OR_STRING = "io.k8s.apimachinery.pkg.util.intstr.IntOrString";
    private static final String TIME = BuiltinSchemas.META + "Time";
    private static final String MICRO_TIME = BuiltinSchemas.META + "MicroTime";
    private static final String RAW = "io.k8s.apimachinery.pkg.runtime.RawExtension";
    private static final String EXTENSIONS = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.";
    /** What fields of these names are that may hold anything; all others hold an object of another API. */
    private static final Map<String, String> ANYTHING = Map.of(
            "fieldsV1", BuiltinSchemas.META + "FieldsV1",
            "default", EXTENSIONS + "JSON",
            "example", EXTENSIONS + "JSON",
            "enum", EXTENSIONS + "JSON",
            "items", EXTENSIONS + "JSONSchemaPropsOrArray",
            "additionalItems", EXTENSIONS + "JSONSchemaPropsOrBool",
            "additionalProperties", EXTENSIONS + "JSONSchemaPropsOrBool",
            "dependencies", EXTENSIONS + "JSONSchemaPropsOrStringArray",
            "status", EXTENSIONS + "CustomResourceSubresourceStatus");

    private static final List<String> VERSION = List.of(
            "major",
            "minor",
            "gitVersion",
            "gitCommit",
            "gitTreeState",
            "buildDate",
            "goVersion",
            "compiler",
            "platform");

    static final String WATCH_EVENT = BuiltinSchemas.META + "WatchEvent";

    private final OpenApiDialect dialect;
    private final Map<String, ObjectNode> made = new TreeMap<>();
    private final Deque<Runnable> pending = new ArrayDeque<>();

    SchemaDefinitions(OpenApiDialect dialect) {
        this.dialect = dialect;
        made.put(
                PATCH,
                Json.object()
                        .put("description", "The body of a patch request, in the format given by its media type.")
                        .put("type", "object"));
        kind(BuiltinSchemas.of(STATUS), STATUS, "", "v1", "Status");
        kind(BuiltinSchemas.of(DELETE_OPTIONS), DELETE_OPTIONS, "", "v1", "DeleteOptions");
    }

    /** What a watch sends. */
    String watchEvent() {
        if (!made.containsKey(WATCH_EVENT)) {
            ObjectNode event = Json.object()
                    .put("description", "A single event of a watch.")
                    .put("type", "object");
            made.put(WATCH_EVENT, event);
            event.putArray("required").add("type").add("object");
            ObjectNode properties = event.putObject("properties");
            refer(
                    properties.putObject("object"),
                    anything("object"),
                    "The object after the change, its last state after a deletion, or a Status for an error.");
            properties
                    .putObject("type")
                    .put("description", "ADDED, MODIFIED, DELETED, BOOKMARK or ERROR.")
                    .put("type", "string");
            groupVersionKind(event, "", "v1", "WatchEvent");
        }
        return WATCH_EVENT;
    }

    /** What {@code /version} answers. */
    String version() {
        String name = "io.k8s.apimachinery.pkg.version.Info";
        if (!made.containsKey(name)) {
            ObjectNode info = Json.object()
                    .put("description", "Version and build information of the server.")
                    .put("type", "object");
            made.put(name, info);
            ArrayNode required = info.putArray("required");
            ObjectNode properties = info.putObject("properties");
            for (String field : VERSION) {
                required.add(field);
                properties.putObject(field).put("type", "string");
            }
        }
        return name;
    }

    /** A type of discovery, such as {@code APIGroup}. */
    String discovery(String kind) {
        String name = BuiltinSchemas.META + kind;
        kind(BuiltinSchemas.of(name), name, "", "v1", kind);
        return name;
    }

    /** Defines a kind and its list; returns the kind's name. */
    String kind(ResourceType type) {
        String name = nameOf(type);
        if (!made.containsKey(name)) {
            kind(type.schema(), name, type.group(), type.version(), type.kind());
            if (type.schema().declared() != null && !type.selectableFields().isEmpty()) {
                ArrayNode fields = made.get(name).putArray("x-kubernetes-selectable-fields");
                type.selectableFields().keySet().stream().sorted().forEach(path -> fields.addObject()
                        .put("fieldPath", path));
            }
        }
        return name;
    }

    /** The name of a kind's list, which is defined with the kind. */
    String list(ResourceType type) {
        String element = kind(type);
        String name = type.schema().declared() == null ? element + "List" : nameOf(type, type.listKind());
        if (!made.containsKey(name)) {
            ObjectNode list = Json.object()
                    .put("description", type.listKind() + " is a list of " + type.kind() + " objects.")
                    .put("type", "object");
            made.put(name, list);
            list.putArray("required").add("items");
            ObjectNode properties = list.putObject("properties");
            text(properties, type.schema(), "apiVersion");
            ObjectNode items = properties.putObject("items");
            items.put("description", "The " + type.resource().resource() + ".").put("type", "array");
            items.putObject("items").put("$ref", dialect.reference(element));
            text(properties, type.schema(), "kind");
            refer(
                    properties.putObject("metadata"),
                    define(BuiltinSchemas.of(BuiltinSchemas.META + "ListMeta")),
                    "Standard list metadata.");
            groupVersionKind(list, type.group(), type.version(), type.listKind());
        }
        return name;
    }

    private void text(ObjectNode properties, Schema kind, String field) {
        Schema schema = kind.properties().get(field);
        properties
                .putObject(field)
                .put("description", schema == null ? "" : schema.description())
                .put("type", "string");
    }

    private void kind(Schema schema, String name, String group, String version, String kind) {
        if (!made.containsKey(name)) {
            if (schema.declared() == null) {
                define(schema, name);
            } else {
                made.put(name, new CrdOpenApiSchema(dialect, field -> identity(schema, field)).kind(schema.declared()));
            }
            groupVersionKind(made.get(name), group, version, kind);
        }
    }

    /** A field that every kind has. */
    private ObjectNode identity(Schema kind, String field) {
        ObjectNode node = Json.object();
        Schema schema = kind.properties().get(field);
        field(node, schema, field);
        if (field.equals("metadata") && !node.has("description")) {
            node.removeAll();
            refer(node, referenced(schema, field), "Standard object's metadata.");
        }
        return node;
    }

    private static void groupVersionKind(ObjectNode node, String group, String version, String kind) {
        node.putArray("x-kubernetes-group-version-kind")
                .addObject()
                .put("group", group)
                .put("kind", kind)
                .put("version", version);
    }

    /** A kind without a name of its own, such as a custom resource, is named by its group read backwards. */
    private static String nameOf(ResourceType type) {
        if (type.schema().name() != null) {
            return type.schema().name();
        }
        return nameOf(type, type.kind());
    }

    private static String nameOf(ResourceType type, String kind) {
        List<String> labels = new ArrayList<>(List.of(type.group().split("\\.")));
        Collections.reverse(labels);
        return String.join(".", labels) + "." + type.version() + "." + kind;
    }

    /** All definitions, by name. */
    ObjectNode all() {
        while (!pending.isEmpty()) {
            pending.pop().run();
        }
        ObjectNode all = Json.object();
        made.forEach(all::set);
        return all;
    }

    private String define(Schema schema) {
        define(schema, schema.name());
        return schema.name();
    }

    /** The fields are made later, which also ends recursion. */
    private void define(Schema schema, String name) {
        if (!made.containsKey(name)) {
            ObjectNode node = Json.object();
            made.put(name, node);
            pending.add(() -> {
                if (!schema.description().isEmpty()) {
                    node.put("description", schema.description());
                }
                structure(node, schema, "");
                extension(node, "x-kubernetes-map-type", schema.mapType());
            });
        }
    }

    /** @param field the name of the field that the value is in, directly or in a list or a map */
    private void field(ObjectNode node, Schema schema, String field) {
        String description = schema.description();
        String reference = referenced(schema, field);
        if (reference != null) {
            refer(node, reference, description.equals(ownDescription(reference)) ? "" : description);
        } else {
            if (!description.isEmpty()) {
                node.put("description", description);
            }
            structure(node, schema, field);
            extension(node, "x-kubernetes-map-type", schema.mapType());
        }
        if (schema.defaultValue() != null && dialect == OpenApiDialect.V3) {
            node.set("default", schema.defaultValue());
        }
        extension(node, "x-kubernetes-list-type", schema.listType());
        if (!schema.listMapKeys().isEmpty()) {
            ArrayNode keys = node.putArray("x-kubernetes-list-map-keys");
            schema.listMapKeys().forEach(keys::add);
        }
        extension(node, "x-kubernetes-patch-strategy", schema.patchStrategy());
        extension(node, "x-kubernetes-patch-merge-key", schema.patchMergeKey());
    }

    private static String ownDescription(String definition) {
        return BuiltinSchemas.find(definition).map(Schema::description).orElse("");
    }

    private static void extension(ObjectNode node, String name, String value) {
        if (value != null && !value.isEmpty()) {
            node.put(name, value);
        }
    }

    /** OpenAPI v3 ignores what stands beside a reference, so there the reference is wrapped. */
    private void refer(ObjectNode node, String name, String description) {
        if (!description.isEmpty()) {
            node.put("description", description);
        }
        ObjectNode holder = dialect == OpenApiDialect.V3 && !description.isEmpty()
                ? node.putArray("allOf").addObject()
                : node;
        holder.put("$ref", dialect.reference(name));
    }

    private String referenced(Schema schema, String field) {
        if (schema.name() != null) {
            return define(schema);
        }
        if ("date-time".equals(schema.format())) {
            return time(TIME, "A timestamp in RFC 3339 format.");
        }
        if ("micro-time".equals(schema.format())) {
            return time(MICRO_TIME, "A timestamp with microseconds in RFC 3339 format.");
        }
        if (schema.type() == Schema.Type.ANY) {
            return anything(field);
        }
        if ("quantity".equals(schema.format())) {
            made.computeIfAbsent(
                    QUANTITY,
                    name -> scalar(
                            "An amount with an optional suffix, such as 500m, 1.5Gi or 2e3.",
                            null,
                            "string",
                            "number"));
            return QUANTITY;
        }
        if (schema.type() == Schema.Type.INT_OR_STRING) {
            made.computeIfAbsent(
                    INT_OR_STRING, name -> scalar("An integer or a string.", "int-or-string", "integer", "string"));
            return INT_OR_STRING;
        }
        return null;
    }

    private String time(String name, String description) {
        made.computeIfAbsent(name, n -> Json.object()
                .put("description", description)
                .put("type", "string")
                .put("format", "date-time"));
        return name;
    }

    private String anything(String field) {
        String name = ANYTHING.getOrDefault(field, RAW);
        made.computeIfAbsent(name, n -> {
            ObjectNode node = Json.object();
            boolean isObject = !n.startsWith(EXTENSIONS + "JSON");
            node.put("description", isObject ? "An object with any fields." : "Any value.");
            return isObject ? node.put("type", "object") : node;
        });
        return name;
    }

    private ObjectNode scalar(String description, String format, String one, String other) {
        ObjectNode node = Json.object().put("description", description);
        if (format != null) {
            node.put("format", format);
        }
        if (dialect == OpenApiDialect.V2) {
            return node.put("type", "string");
        }
        ArrayNode either = node.putArray("oneOf");
        either.addObject().put("type", one);
        either.addObject().put("type", other);
        return node;
    }

    private void structure(ObjectNode node, Schema schema, String field) {
        switch (schema.type()) {
            case OBJECT -> object(node, schema, field);
            case ARRAY -> {
                node.put("type", "array");
                field(node.putObject("items"), schema.items(), field);
            }
            case STRING, INTEGER, NUMBER, BOOLEAN -> {
                node.put("type", schema.type().name().toLowerCase(Locale.ROOT));
                if (schema.format() != null) {
                    node.put("format", schema.format());
                }
            }
            case INT_OR_STRING, ANY -> refer(node, referenced(schema, field), "");
        }
    }

    /** Where a field is a list or a map, its elements are chosen. */
    private static void choices(ObjectNode field, List<String> choices) {
        if (!choices.isEmpty()) {
            JsonNode chosen = Stream.of("items", "additionalProperties")
                    .map(field::path)
                    .filter(JsonNode::isObject)
                    .findFirst()
                    .orElse(field);
            choices.forEach(((ObjectNode) chosen).putArray("enum")::add);
        }
    }

    private void object(ObjectNode node, Schema schema, String field) {
        node.put("type", "object");
        if (!schema.required().isEmpty()) {
            schema.required().stream().sorted().forEach(node.putArray("required")::add);
        }
        if (!schema.properties().isEmpty()) {
            ObjectNode properties = node.putObject("properties");
            new TreeMap<>(schema.properties()).forEach((name, property) -> {
                ObjectNode written = properties.putObject(name);
                field(written, property, name);
                choices(written, property.enumValues());
            });
        }
        if (schema.values() != null) {
            field(node.putObject("additionalProperties"), schema.values(), field);
        }
    }
}
