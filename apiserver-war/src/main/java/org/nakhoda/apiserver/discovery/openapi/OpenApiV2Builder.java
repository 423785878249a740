package org.nakhoda.apiserver.discovery.openapi;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes all kinds as one OpenAPI v2 document. */
final class OpenApiV2Builder {
    private static final List<String> ANY = List.of("*/*");
    private static final List<String> FORMATS =
            List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");
    private static final List<String> TEXT =
            Stream.concat(Stream.of("text/plain"), FORMATS.stream()).toList();
    private static final List<String> STREAMED = Stream.concat(
                    FORMATS.stream(),
                    Stream.of("application/json;stream=watch", "application/vnd.kubernetes.protobuf;stream=watch"))
            .toList();

    /** The codes of success that differ from 200 alone, by action. */
    private static final Map<String, List<String>> ANSWERS = Map.of(
            "post",
            List.of("200", "201", "202"),
            "put",
            List.of("200", "201"),
            "patch",
            List.of("200", "201"),
            "delete",
            List.of("200", "202"));

    private static final Map<String, String> MEANINGS = Map.of("200", "OK", "201", "Created", "202", "Accepted");

    private final SchemaDefinitions definitions = new SchemaDefinitions(OpenApiDialect.V2);

    ObjectNode document(Catalogue catalogue, List<ResourceType> types, String version) {
        ObjectNode root = Json.object().put("swagger", "2.0");
        root.putObject("info").put("title", "Kubernetes").put("version", version);
        ObjectNode paths = root.putObject("paths");
        OpenApiPaths operations = new OpenApiPaths(catalogue, definitions);
        for (ResourceType type : types) {
            String tag = tag(type.group(), type.version());
            boolean declared = type.schema().declared() != null;
            operations.of(type).forEach(path -> path(paths.putObject(path.path()), path, tag, declared));
        }
        types.stream()
                .filter(type -> type.schema().declared() == null)
                .map(ResourceType::apiVersion)
                .distinct()
                .forEach(apiVersion -> discovery(paths, apiVersion));
        about(paths, "/version/", "getCodeVersion", "version", Operation.JSON, definitions.version());
        about(
                paths,
                "/openid/v1/jwks/",
                "getServiceAccountIssuerOpenIDKeyset",
                "openid",
                List.of("application/jwk-set+json"),
                null);
        about(
                paths,
                "/.well-known/openid-configuration/",
                "getServiceAccountIssuerOpenIDConfiguration",
                "WellKnown",
                Operation.JSON,
                null);
        root.set("definitions", definitions.all());
        root.putObject("securityDefinitions")
                .putObject("BearerToken")
                .put("description", "Bearer Token authentication")
                .put("type", "apiKey")
                .put("name", "authorization")
                .put("in", "header");
        root.putArray("security").addObject().putArray("BearerToken");
        return root;
    }

    private static List<String> produces(Operation operation) {
        if (operation.action().equals("connect")) {
            return ANY;
        }
        if (operation.response() == null) {
            return TEXT;
        }
        return operation.parameters() == Operation.SELECT ? STREAMED : FORMATS;
    }

    /** What tells clients what there is. */
    private void discovery(ObjectNode paths, String apiVersion) {
        int slash = apiVersion.indexOf('/');
        if (slash < 0) {
            about(paths, "/api/", "getCoreAPIVersions", "core", FORMATS, definitions.discovery("APIVersions"));
            about(
                    paths,
                    "/api/v1/",
                    "getCoreV1APIResources",
                    "core_v1",
                    FORMATS,
                    definitions.discovery("APIResourceList"));
            return;
        }
        String group = apiVersion.substring(0, slash);
        String version = apiVersion.substring(slash + 1);
        String id = OpenApiPaths.inId(group);
        about(paths, "/apis/", "getAPIVersions", "apis", FORMATS, definitions.discovery("APIGroupList"));
        about(
                paths,
                "/apis/" + group + "/",
                "get" + id + "APIGroup",
                tag(group, ""),
                FORMATS,
                definitions.discovery("APIGroup"));
        about(
                paths,
                "/apis/" + apiVersion + "/",
                "get" + id + OpenApiPaths.inId(version) + "APIResources",
                tag(group, version),
                FORMATS,
                definitions.discovery("APIResourceList"));
    }

    /** @param answer the name of its schema; null for text */
    private static void about(
            ObjectNode paths, String path, String id, String tag, List<String> formats, String answer) {
        if (paths.has(path)) {
            return;
        }
        ObjectNode get = paths.putObject(path).putObject("get").put("operationId", id);
        marked(get, tag);
        formats.forEach(get.putArray("produces")::add);
        if (answer != null) {
            formats.forEach(get.putArray("consumes")::add);
        }
        answers(get, List.of("200"), answer);
    }

    private static void marked(ObjectNode operation, String tag) {
        operation.putArray("schemes").add("https");
        operation.putArray("tags").add(tag);
    }

    private static void answers(ObjectNode operation, List<String> codes, String answer) {
        ObjectNode responses = operation.putObject("responses");
        for (String code : codes) {
            ObjectNode response = responses.putObject(code).put("description", MEANINGS.get(code));
            ObjectNode schema = response.putObject("schema");
            if (answer == null) {
                schema.put("type", "string");
            } else {
                schema.put("$ref", OpenApiDialect.V2.reference(answer));
            }
        }
        responses.putObject("401").put("description", "Unauthorized");
    }

    /** By which generators of clients sort operations: {@code core_v1}, {@code rbacAuthorization_v1}. */
    private static String tag(String group, String version) {
        String name = OpenApiPaths.inId(group.isEmpty() ? "core" : group);
        return Character.toLowerCase(name.charAt(0)) + name.substring(1) + (version.isEmpty() ? "" : "_" + version);
    }

    /** @param declared whether objects of the kind have no form in protobuf */
    private static void path(ObjectNode node, Operation.Path path, String tag, boolean declared) {
        for (Operation operation : path.operations()) {
            ObjectNode written = node.putObject(operation.method());
            marked(written, tag);
            operation(written, operation);
            produces(operation).stream()
                    .filter(format -> !declared || !format.contains("protobuf"))
                    .forEach(written.putArray("produces")::add);
        }
        ArrayNode parameters = node.putArray("parameters");
        path.variables().forEach(name -> parameters
                .addObject()
                .put("uniqueItems", true)
                .put("type", "string")
                .put("description", "The object's " + name + ".")
                .put("name", name)
                .put("in", "path")
                .put("required", true));
        queried(parameters, Operation.PRETTY);
    }

    private static void operation(ObjectNode node, Operation operation) {
        node.put("description", operation.description()).put("operationId", operation.id());
        List<String> consumes = operation.method().equals("patch") ? operation.consumes() : ANY;
        (operation.action().equals("connect") ? ANY : consumes).forEach(node.putArray("consumes")::add);
        ArrayNode parameters = node.putArray("parameters");
        if (operation.body() != null) {
            ObjectNode body = parameters.addObject().put("name", "body").put("in", "body");
            body.put("required", !operation.body().equals(SchemaDefinitions.DELETE_OPTIONS));
            body.putObject("schema").put("$ref", OpenApiDialect.V2.reference(operation.body()));
        }
        operation.parameters().forEach(parameter -> queried(parameters, parameter));
        answers(node, ANSWERS.getOrDefault(operation.action(), List.of("200")), operation.response());
        node.put("x-kubernetes-action", operation.action());
        node.putObject("x-kubernetes-group-version-kind")
                .put("group", operation.kind().group())
                .put("kind", operation.kind().kind())
                .put("version", operation.kind().version());
    }

    private static void queried(ArrayNode parameters, Operation.Parameter parameter) {
        parameters
                .addObject()
                .put("uniqueItems", true)
                .put("type", parameter.type())
                .put("description", parameter.description())
                .put("name", parameter.name())
                .put("in", "query");
    }
}
