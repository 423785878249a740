package org.nakhoda.apiserver.request.representation;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.representation.ResponseShape.WatchShape;
import tools.jackson.databind.node.ObjectNode;

/** One JSON document a line. */
final class JsonWatchEventWriter implements WatchEventWriter {
    private static final Map<WatchEventType, byte[]> HEADS = new EnumMap<>(WatchEventType.class);
    private static final byte[] END = {'}', '\n'};

    static {
        for (WatchEventType event : WatchEventType.values()) {
            HEADS.put(event, ("{\"type\":\"" + event + "\",\"object\":").getBytes(StandardCharsets.US_ASCII));
        }
    }

    private final WatchShape shape;

    JsonWatchEventWriter(WatchShape shape) {
        this.shape = shape;
    }

    @Override
    public String contentType() {
        return WireFormat.JSON.contentType();
    }

    @Override
    public void object(WatchEventType event, byte[] object, ByteArrayOutputStream out) {
        write(event, shape.object(object), out);
    }

    @Override
    public void bookmark(ObjectNode mark, ByteArrayOutputStream out) {
        write(WatchEventType.BOOKMARK, shape.bookmark(mark), out);
    }

    @Override
    public void error(ApiException fault, ByteArrayOutputStream out) {
        write(WatchEventType.ERROR, Json.bytes(fault.toStatus()), out);
    }

    private static void write(WatchEventType event, byte[] object, ByteArrayOutputStream out) {
        out.writeBytes(HEADS.get(event));
        out.writeBytes(object);
        out.writeBytes(END);
    }
}
