package org.nakhoda.apiserver.request.representation;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.function.BiConsumer;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** How a document is written out. */
enum WireFormat {
    JSON("application/json") {
        @Override
        byte[] write(byte[] json) {
            return json;
        }
    },
    PRETTY_JSON("application/json") {
        @Override
        byte[] write(byte[] json) {
            return indented(json, (tree, out) -> Json.mapper()
                    .writerWithDefaultPrettyPrinter()
                    .writeValue(out, tree));
        }
    },
    YAML("application/yaml") {
        @Override
        byte[] write(byte[] json) {
            return indented(json, Yaml::write);
        }
    },
    PROTOBUF(ProtobufDecoder.MEDIA_TYPE) {
        @Override
        byte[] write(byte[] json) {
            return ProtobufEncoder.encode((ObjectNode) Json.parse(json));
        }
    };

    /** Larger documents are sent as compact JSON, which is YAML too. */
    static final int MAX_INDENTED_INPUT = 4 << 20;

    /** Indentation multiplies the size of a deeply nested document. */
    private static final int MAX_INDENTED_OUTPUT = 16 << 20;

    private final String contentType;

    WireFormat(String contentType) {
        this.contentType = contentType;
    }

    String contentType() {
        return contentType;
    }

    /** The document in this format. */
    abstract byte[] write(byte[] json);

    private static byte[] indented(byte[] json, BiConsumer<JsonNode, OutputStream> writer) {
        if (json.length > MAX_INDENTED_INPUT) {
            return json;
        }
        return LargeDecodeLimiter.apply(json, bytes -> {
            BoundedBuffer out = new BoundedBuffer();
            writer.accept(Json.parse(bytes), out);
            return out.overflowed ? bytes : out.toByteArray();
        });
    }

    /** Drops what exceeds {@link #MAX_INDENTED_OUTPUT}. */
    private static final class BoundedBuffer extends ByteArrayOutputStream {
        private boolean overflowed;

        @Override
        public synchronized void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            overflowed |= size() + length > MAX_INDENTED_OUTPUT;
            if (!overflowed) {
                super.write(bytes, offset, length);
            }
        }
    }
}
