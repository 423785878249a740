package org.nakhoda.apiserver.security.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads this server's own answers in protobuf, which beside objects may be what no client sends: lists, and metadata alone. */
final class ProtobufResponseDecoder {
    private static final int PREFIX_BYTES = 4;
    private static final String LIST = "List";

    private ProtobufResponseDecoder() {}

    /** @throws RuntimeException if it is none */
    static JsonNode read(byte[] body) {
        UnknownFieldSet envelope = fields(ByteString.copyFrom(body).substring(PREFIX_BYTES));
        UnknownFieldSet type = fields(first(envelope, 1));
        String apiVersion = first(type, 1).toStringUtf8();
        String kind = first(type, 2).toStringUtf8();
        ObjectNode answer = Json.object().put("kind", kind).put("apiVersion", apiVersion);
        if (!kind.endsWith(LIST)) {
            return answer.setAll(object(apiVersion, kind, first(envelope, 2)));
        }
        UnknownFieldSet list = fields(first(envelope, 2));
        // a Status begins with the metadata of a list, too
        answer.setAll(
                object("v1", "Status", list.toBuilder().clearField(2).build().toByteString()));
        ArrayNode items = answer.putArray("items");
        String ofItems = kind.substring(0, kind.length() - LIST.length());
        list.getField(2).getLengthDelimitedList().forEach(item -> items.add(object(apiVersion, ofItems, item)));
        return answer;
    }

    private static ObjectNode object(String apiVersion, String kind, ByteString message) {
        if (kind.equals("PartialObjectMetadata")) {
            // on the wire it is any object that has nothing but metadata
            return object("v1", "ConfigMap", message);
        }
        return ProtobufDecoder.decode(ProtobufEncoder.envelope(apiVersion, kind, message.toByteArray()))
                .remove(List.of("kind", "apiVersion"));
    }

    private static ByteString first(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList().stream()
                .findFirst()
                .orElse(ByteString.EMPTY);
    }

    private static UnknownFieldSet fields(ByteString message) {
        try {
            return UnknownFieldSet.parseFrom(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
