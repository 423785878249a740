package org.nakhoda.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.schema.SchemaConformanceResult;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.representation.MediaRange;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Decodes a request's body into an object that conforms to its kind's schema. */
final class RequestBodyDecoder {
    private RequestBodyDecoder() {}

    /**
     * The body as an object of the call's kind.
     *
     * @throws ApiException UNSUPPORTED_MEDIA_TYPE, or BAD_REQUEST if it cannot be read as that kind
     */
    static ObjectNode object(RequestContext call) {
        return object(call, call.type());
    }

    /** The body as an object of {@code type}, which may be another kind than the URL's: a Scale, a Binding. */
    static ObjectNode object(RequestContext call, ResourceType type) {
        ObjectNode object = tree(call);
        typed(object, type);
        conform(
                call,
                object,
                Json.object(),
                type,
                why -> ApiException.badRequest(type.kind() + " in version \"" + type.version()
                        + "\" cannot be handled as a " + type.kind() + ": " + why));
        return object;
    }

    /** The body as whatever object it is. */
    static ObjectNode tree(RequestContext call) {
        Encoding encoding = Encoding.of(call);
        byte[] body = call.request().body();
        if (body.length == 0) {
            throw ApiException.badRequest("the request's body is empty: send an object");
        }
        if (encoding == Encoding.PROTOBUF) {
            return ObjectSizeLimits.checkBody(body, ProtobufDecoder.decode(body));
        }
        JsonNode node = encoding == Encoding.YAML ? yaml(call) : json(call);
        if (node instanceof ObjectNode object) {
            return object;
        }
        throw ApiException.badRequest("the request's body is not an object");
    }

    /** The body as JSON. Of a field that stands several times the last counts; {@link #judge} says whether that may be. */
    static JsonNode json(RequestContext call) {
        byte[] body = call.request().body();
        try {
            return Json.parseSent(body);
        } catch (JacksonException e) {
            try {
                JsonNode last = Json.parseSentRepeating(body);
                note(call, Json.repeatedFields(body));
                return last;
            } catch (JacksonException unreadable) {
                throw ApiException.badRequest("error decoding from json: " + Json.fault(unreadable));
            }
        }
    }

    /** The same for YAML. */
    static JsonNode yaml(RequestContext call) {
        try {
            List<String> repeated = new ArrayList<>(0);
            JsonNode last =
                    Yaml.parseRepeating(StrictUtf8Decoder.text(call.request().body()), repeated);
            note(call, repeated);
            return ObjectSizeLimits.checkBody(call.request().body(), last);
        } catch (YamlException e) {
            throw ApiException.badRequest("error decoding from yaml: " + e.getMessage());
        } catch (JacksonException e) {
            throw ApiException.badRequest("error decoding from yaml: " + Json.fault(e));
        }
    }

    private static void note(RequestContext call, List<String> repeated) {
        call.repeated().clear();
        call.repeated().addAll(repeated);
    }

    /**
     * Names every field that stands several times or is not known, as the client's {@code fieldValidation} wants it.
     *
     * @param refusal given the faults, if it is strict
     */
    static void judge(RequestContext call, List<String> unknown, Function<String, ApiException> refusal) {
        if (call.repeated().isEmpty() && unknown.isEmpty()) {
            return;
        }
        // only to see what was sent first, and protobuf is no text
        String sent = new String(call.request().body(), StandardCharsets.UTF_8);
        List<String> faults = Stream.concat(
                        call.repeated().stream().map(field -> new Fault(sent, field, true)),
                        unknown.stream().map(field -> new Fault(sent, field, false)))
                .sorted(Comparator.comparingInt(Fault::position))
                .map(Fault::toString)
                .toList();
        switch (call.options().fieldValidation()) {
            case STRICT -> throw refusal.apply("strict decoding error: " + String.join(", ", faults));
            case WARN -> faults.forEach(call::warn);
            case IGNORE -> {}
        }
    }

    /** A field that should not stand where it does; faults are told in the order in which they were sent. */
    private record Fault(int position, String field, boolean again) {
        Fault(String sent, String field, boolean again) {
            this(place(sent, field.substring(field.lastIndexOf('.') + 1), again), field, again);
        }

        private static int place(String sent, String name, boolean again) {
            int first = sent.indexOf(name);
            return again ? sent.indexOf(name, first + 1) : first;
        }

        @Override
        public String toString() {
            return (again ? "duplicate" : "unknown") + " field \"" + field + "\"";
        }
    }

    /** The formats of objects in requests. */
    private enum Encoding {
        JSON,
        YAML,
        PROTOBUF;

        static Encoding of(RequestContext call) {
            String header = call.request().headers().get("content-type");
            if (header == null || header.isEmpty() || header.equals("application/json")) {
                return JSON;
            }
            return switch (MediaRange.parse(header).type()) {
                case "application/json" -> JSON;
                case "application/yaml" -> YAML;
                case ProtobufDecoder.MEDIA_TYPE -> PROTOBUF;
                default ->
                    throw ApiException.of(
                            Reason.UNSUPPORTED_MEDIA_TYPE,
                            "the body of the request was in an unknown format - accepted media types include: "
                                    + "application/json, application/yaml, " + ProtobufDecoder.MEDIA_TYPE);
            };
        }
    }

    /** Kind and apiVersion may be left out, but must be the URL's if they are there. */
    static void typed(ObjectNode object, ResourceType type) {
        String kind = text(object, "kind");
        String apiVersion = text(object, "apiVersion");
        if (!kind.isEmpty() && !kind.equals(type.kind())) {
            throw ApiException.badRequest(kind + " in version \"" + apiVersion + "\" cannot be handled as a "
                    + type.kind() + ": the object's kind does not match the URL");
        }
        if (!apiVersion.isEmpty() && !apiVersion.equals(type.apiVersion())) {
            throw ApiException.badRequest("the API version in the data (" + apiVersion
                    + ") does not match the expected API version (" + type.apiVersion() + ")");
        }
        object.put("kind", type.kind());
        object.put("apiVersion", type.apiVersion());
    }

    private static String text(ObjectNode object, String field) {
        JsonNode value = object.get(field);
        if (value == null || value.isNull()) {
            return "";
        }
        if (!value.isString()) {
            throw ApiException.badRequest("the object's " + field + " is not a string");
        }
        return value.asString();
    }

    /**
     * Removes what the schema does not know and refuses what it cannot hold, but for what is stored like that already: earlier
     * releases let pass more, and whoever changes something else or takes a finalizer away must not be stopped by it.
     *
     * @param stored the object before the change; empty for a new one
     * @param refusal of an object that does not fit, given the reason
     */
    static void conform(
            RequestContext call,
            ObjectNode object,
            ObjectNode stored,
            ResourceType type,
            Function<String, ApiException> refusal) {
        SchemaConformanceResult conformance = SchemaConformanceResult.check(type.schema(), object);
        if (!conformance.readable()
                && !Set.copyOf(SchemaConformanceResult.check(type.schema(), stored.deepCopy())
                                .faults())
                        .containsAll(conformance.faults())) {
            throw refusal.apply(conformance.faultsMessage());
        }
        judge(call, conformance.unknownFields(), refusal);
        if (!(object.get("metadata") instanceof ObjectNode)) {
            object.set("metadata", Json.object());
        }
    }
}
