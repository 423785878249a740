package org.nakhoda.db.peer;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.nakhoda.api.json.Json;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.node.ObjectNode;

/** The writing end of a feed. For one thread. */
public final class ChangeStreamOutput {
    /** A frame ends with the object that reaches this size. Both sides hold copies of a whole frame. */
    private static final long FRAME_BYTES = 1 << 20;

    private final DataOutputStream out;

    ChangeStreamOutput(DataOutputStream out) {
        this.out = out;
    }

    public void events(List<StoreEvent> events) throws IOException {
        for (List<StoreEvent> part : parts(events, event -> event.object().json().length)) {
            ChangeCodec.events(part).write(out);
        }
    }

    public void objects(List<StoredObject> objects) throws IOException {
        for (List<StoredObject> part : parts(objects, object -> object.json().length)) {
            ChangeCodec.objects(part).write(out);
        }
    }

    private static <T> List<List<T>> parts(List<T> all, ToLongFunction<T> size) {
        List<List<T>> parts = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            bytes += size.applyAsLong(all.get(i));
            if (bytes >= FRAME_BYTES || i == all.size() - 1) {
                parts.add(all.subList(from, i + 1));
                from = i + 1;
                bytes = 0;
            }
        }
        return parts;
    }

    public void mark(ObjectNode mark) throws IOException {
        new PeerFrame(PeerFrame.JSON, Json.mapper().writeValueAsBytes(mark)).write(out);
    }
}
