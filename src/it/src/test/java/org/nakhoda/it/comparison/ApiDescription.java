package org.nakhoda.it.comparison;

import java.util.List;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** OpenAPI documents say the same in several ways: parameters of a path or of its operations, in place or by reference. */
final class ApiDescription {
    private static final List<String> SETS = List.of("consumes", "produces", "schemes", "tags");

    private ApiDescription() {}

    /** Also removes the subresource that only Nakhoda has from discovery, where it would shift all that follow. */
    static JsonNode comparable(JsonNode answer) {
        if (answer.path("resources") instanceof ArrayNode resources) {
            resources.removeIf(resource -> resource.path("name").asString("").equals("pods/scheduling"));
        }
        if (!answer.has("swagger") || !(answer instanceof ObjectNode document)) {
            return answer;
        }
        JsonNode shared = document.path("parameters");
        for (JsonNode path : document.path("paths")) {
            for (JsonNode operation : path) {
                if (operation instanceof ObjectNode object) {
                    ObjectNode parameters = Json.object();
                    add(path.path("parameters"), shared, parameters);
                    add(operation.path("parameters"), shared, parameters);
                    object.set("parameters", parameters);
                    SETS.forEach(set -> object.put(set, together(operation.path(set))));
                }
            }
            ((ObjectNode) path).remove("parameters");
        }
        document.remove("parameters");
        for (JsonNode definition : document.path("definitions")) {
            if (definition.has("required")) {
                ((ObjectNode) definition).put("required", together(definition.path("required")));
            }
        }
        return document;
    }

    private static void add(JsonNode list, JsonNode shared, ObjectNode parameters) {
        for (JsonNode parameter : list) {
            String reference = parameter.path("$ref").asString("");
            JsonNode whole =
                    reference.isEmpty() ? parameter : shared.path(reference.substring("#/parameters/".length()));
            String kind =
                    whole.path("in").asString("") + " " + whole.path("type").asString("")
                            + whole.path("schema").path("$ref").asString("");
            parameters.put(whole.path("name").asString(""), kind);
        }
    }

    private static String together(JsonNode values) {
        return values.valueStream().map(value -> value.asString("")).sorted().collect(Collectors.joining(", "));
    }
}
