package org.nakhoda.apiserver.registry;

import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.api.schema.SchemaConformanceResult;
import org.nakhoda.api.status.ApiException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The body of a server-side apply: the part of an object that its manager cares for, as YAML or JSON. */
final class AppliedConfiguration {
    static final String MEDIA_TYPE = "application/apply-patch+yaml";

    /** What in metadata only the server says. */
    private static final List<String> SERVERS =
            List.of("creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "generation", "selfLink");

    private AppliedConfiguration() {}

    /**
     * Without what this request cannot write: the status through the main resource, anything else through the status.
     *
     * @param type of the body, which may be another kind than the URL's: a Scale
     * @throws ApiException BAD_REQUEST if this is no configuration of that kind
     */
    static ObjectNode read(RequestContext call, ResourceType type) {
        ObjectNode configuration = tree(call);
        typed(configuration, type);
        SchemaConformanceResult conformance = SchemaConformanceResult.checkApplied(type.schema(), configuration);
        if (!conformance.readable()) {
            throw untyped(call, conformance.faultsMessage());
        }
        if (!conformance.unknownFields().isEmpty()) {
            throw untyped(call, "." + conformance.unknownFields().get(0) + ": field not declared in schema");
        }
        RequestBodyDecoder.judge(call, List.of(), why -> repeating(call, why));
        ObjectNode metadata = metadata(configuration);
        if (!metadata.path(ManagedFieldsUpdater.FIELD).isEmpty()) {
            throw ApiException.badRequest("metadata.managedFields must be nil");
        }
        metadata.remove(ManagedFieldsUpdater.FIELD);
        metadata.remove(SERVERS);
        String subresource = call.target().subresource();
        if (subresource.equals("status") || subresource.equals("approval")) {
            configuration.retain("apiVersion", "kind", "metadata", "status");
            metadata.remove(type.strategy().keptByStatusUpdates());
        } else if (type.subresources().contains("status")) {
            configuration.remove("status");
        }
        return configuration;
    }

    /** People write configurations by hand, so that the line helps them more than the path. */
    private static ApiException repeating(RequestContext call, String why) {
        try {
            Yaml.parse(StrictUtf8Decoder.text(call.request().body()));
            return ApiException.badRequest(why);
        } catch (YamlException e) {
            return ApiException.badRequest(why + " (" + e.getMessage() + ")");
        }
    }

    private static ObjectNode tree(RequestContext call) {
        byte[] body = call.request().body();
        if (body.length == 0) {
            throw ApiException.badRequest("the request's body is empty: send a configuration");
        }
        JsonNode tree = body[0] == '{' ? jsonOrYaml(call) : RequestBodyDecoder.yaml(call);
        if (tree instanceof ObjectNode object) {
            return object;
        }
        throw ApiException.badRequest("the applied configuration is not an object");
    }

    /** What begins like JSON may still be YAML in flow style; if it is neither, the fault is told as one of JSON. */
    private static JsonNode jsonOrYaml(RequestContext call) {
        try {
            return Json.parseSent(call.request().body());
        } catch (JacksonException notJson) {
            try {
                return RequestBodyDecoder.yaml(call);
            } catch (ApiException notYaml) {
                return RequestBodyDecoder.json(call);
            }
        }
    }

    private static void typed(ObjectNode configuration, ResourceType type) {
        String apiVersion = configuration.path("apiVersion").asString("");
        if (apiVersion.isEmpty() || configuration.path("kind").asString("").isEmpty()) {
            throw ApiException.badRequest("the applied configuration must state its apiVersion and kind");
        }
        if (!apiVersion.equals(type.apiVersion())) {
            throw ApiException.badRequest("incorrect version specified in apply patch. Specified patch version: "
                    + apiVersion + ", expected: " + type.apiVersion());
        }
        RequestBodyDecoder.typed(configuration, type);
    }

    private static ObjectNode metadata(ObjectNode configuration) {
        if (!(configuration.get("metadata") instanceof ObjectNode)) {
            configuration.set("metadata", Json.object());
        }
        return ServerSetMetadata.of(configuration);
    }

    static ApiException untyped(RequestContext call, String why) {
        String object = call.namespace().isEmpty() ? call.name() : call.namespace() + "/" + call.name();
        return ApiException.badRequest("failed to create typed patch object (" + object + "; "
                + call.type().apiVersion() + ", Kind=" + call.type().kind() + "): " + why);
    }
}
