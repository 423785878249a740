package org.nakhoda.apiserver.security.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.representation.MediaRange;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The bodies of requests and answers as an event has them: JSON, in whatever format they travel. */
final class AuditEventBodies {
    /** In bytes. A larger answer is left out, for its tree takes several times as much memory. */
    static final int LARGEST = 4 * 1024 * 1024;

    private AuditEventBodies() {}

    /** @return a missing node if there is no body, or none that can be read */
    static JsonNode sent(ApiRequest request) {
        return read(
                request.header("content-type").orElse(""),
                request.body(),
                Json::parseSentRepeating,
                ProtobufDecoder::decode);
    }

    /** @return a missing node if the body is not at hand, too large, or no document */
    static JsonNode answered(Body body) {
        return body instanceof Body.Whole whole && !tooLarge(body)
                ? read(whole.contentType(), whole.bytes(), Json::parseRepeating, ProtobufResponseDecoder::read)
                : MissingNode.getInstance();
    }

    static boolean tooLarge(Body body) {
        return body instanceof Body.Whole whole && whole.bytes().length > LARGEST
                || body instanceof Body.Streamed streamed && streamed.size() > LARGEST;
    }

    /** Writes a list to memory, so that it can be recorded before the client has it; any other body stays as it is. */
    static Body atHand(Body body) {
        if (!(body instanceof Body.Streamed list) || list.size() < 0 || tooLarge(list)) {
            return body;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) list.size());
        try {
            list.writer().write(bytes);
            return new Body.Whole(list.contentType(), bytes.toByteArray());
        } catch (IOException | RuntimeException e) {
            // whoever sends it meets the fault, as without an audit
            return new Body.Streamed(list.contentType(), out -> {
                throw e;
            });
        }
    }

    /** Of an object, the items of a list, or the rows of a table. */
    static void removeManagedFields(JsonNode document) {
        remove(document);
        document.path("items").forEach(AuditEventBodies::remove);
        document.path("rows").forEach(row -> remove(row.path("object")));
    }

    private static void remove(JsonNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
    }

    /** JSON is tried first whatever the type says: an apply that is called YAML may be JSON that is no YAML. */
    private static JsonNode read(
            String contentType, byte[] body, Function<byte[], JsonNode> json, Function<byte[], JsonNode> protobuf) {
        String type = MediaRange.parse(contentType).type();
        if (type.equals(ProtobufDecoder.MEDIA_TYPE)) {
            return orMissing(() -> protobuf.apply(body));
        }
        JsonNode tree = orMissing(() -> json.apply(body));
        return tree.isMissingNode() && type.endsWith("yaml")
                ? orMissing(() -> Yaml.parseRepeating(new String(body, StandardCharsets.UTF_8), new ArrayList<>()))
                : tree;
    }

    private static JsonNode orMissing(Supplier<JsonNode> reader) {
        try {
            JsonNode tree = reader.get();
            return tree.isContainer() ? tree : MissingNode.getInstance();
        } catch (RuntimeException e) {
            // no body may cost a request its event, whose status tells what the server made of it
            return MissingNode.getInstance();
        }
    }
}
