package org.nakhoda.apiserver.request.representation;

import java.io.ByteArrayOutputStream;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import org.nakhoda.api.status.ApiException;
import tools.jackson.databind.node.ObjectNode;

/** One {@code WatchEvent} message after the other, each with its length before it. */
final class ProtobufWatchEventWriter implements WatchEventWriter {
    private final ResourceType type;
    private final ObjectListShape shape;

    ProtobufWatchEventWriter(ResourceType type, ObjectListShape shape) {
        this.type = type;
        this.shape = shape;
    }

    @Override
    public String contentType() {
        return WireFormat.PROTOBUF.contentType() + ";stream=watch";
    }

    @Override
    public void object(WatchEventType event, byte[] object, ByteArrayOutputStream out) {
        write(event, ProtobufResponses.envelope(type, shape, shape.message(type, object)), out);
    }

    @Override
    public void bookmark(ObjectNode mark, ByteArrayOutputStream out) {
        // what a bookmark has is at the same place in every kind's message
        write(
                WatchEventType.BOOKMARK,
                ProtobufResponses.envelope(type, shape, ProtobufEncoder.partial(mark.path("metadata"))),
                out);
    }

    @Override
    public void error(ApiException fault, ByteArrayOutputStream out) {
        write(WatchEventType.ERROR, ProtobufEncoder.encode(fault.toStatus()), out);
    }

    private static void write(WatchEventType event, byte[] object, ByteArrayOutputStream out) {
        out.writeBytes(ProtobufEncoder.watchEvent(event.name(), object));
    }
}
