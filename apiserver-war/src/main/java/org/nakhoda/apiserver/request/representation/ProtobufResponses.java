package org.nakhoda.apiserver.request.representation;

import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import org.nakhoda.api.table.TableListMetadata;
import org.nakhoda.apiserver.request.ApiResponse.Body;

/** Objects and lists in protobuf. */
final class ProtobufResponses {
    private ProtobufResponses() {}

    static byte[] envelope(ResourceType type, ObjectListShape shape, byte[] message) {
        return ProtobufEncoder.envelope(shape.apiVersion(type), shape.kind(type), message);
    }

    /**
     * The length of all items stands before the first, so the items are looked at twice. Most come from memory then; those
     * that do not are made again, which is cheaper than holding a list of any length.
     */
    static Body list(ResourceType type, ObjectListShape shape, TableListMetadata position, List<byte[]> objects) {
        long items = 0;
        for (byte[] object : objects) {
            byte[] message = shape.message(type, object);
            items += ProtobufEncoder.itemHead(message).length + (long) message.length;
        }
        byte[] head = ProtobufEncoder.listHead(
                shape.apiVersion(type), shape.listKind(type), ListMetadata.of(position), items);
        return new Body.Streamed(WireFormat.PROTOBUF.contentType(), head.length + items, out -> {
            ChunkBuffer chunks = new ChunkBuffer(out);
            chunks.write(head);
            for (byte[] object : objects) {
                byte[] message = shape.message(type, object);
                chunks.write(ProtobufEncoder.itemHead(message));
                chunks.write(message);
            }
            chunks.write(ProtobufEncoder.listEnd());
            chunks.flush();
        });
    }
}
