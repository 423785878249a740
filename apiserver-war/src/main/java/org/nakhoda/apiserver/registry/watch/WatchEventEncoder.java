package org.nakhoda.apiserver.registry.watch;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Optional;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.apiserver.request.representation.WatchEventType;
import org.nakhoda.apiserver.request.representation.WatchEventWriter;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns changes into the events of one watch. What a selector's watcher sees of a change depends on whether
 * the object was, and is, selected: an object that enters is ADDED, one that leaves is DELETED.
 */
final class WatchEventEncoder {
    private final ResourceType type;
    private final WatchEventWriter writer;
    private final RequestSelectors selection;
    private final AccessPeriodGuard guard;

    WatchEventEncoder(ResourceType type, WatchEventWriter writer, RequestSelectors selection, AccessPeriodGuard guard) {
        this.guard = guard;
        this.type = type;
        this.writer = writer;
        this.selection = selection;
    }

    /** Empty for a kind with a conversion: its watch must also end, at any object's change, when the kind's definition changes. */
    Optional<FieldValue> indexedValue() {
        return type.conversion() == null ? selection.indexedValue() : Optional.empty();
    }

    void initial(StoredObject object, ByteArrayOutputStream out) {
        if (selection.matches(object)) {
            writer.object(WatchEventType.ADDED, shaped(object), out);
        }
    }

    /** Whether the watch must end before its next change: its kind was changed or deleted, or its namespace was recreated. */
    boolean areOutdated() {
        return (type.conversion() != null && type.conversion().isOutdated()) || guard.isOutlived();
    }

    /** Whether another server is asked for the shape of objects. */
    boolean areConvertedElsewhere() {
        return StoredToServedConverter.isReadTogether(type);
    }

    private byte[] shaped(StoredObject object) {
        return StoredToServedConverter.read(type, object.json());
    }

    /** @throws ApiException if the object cannot be shown in the watch's version */
    void change(StoreEvent event, ByteArrayOutputStream out) {
        if (isUnseen(event)) {
            return;
        }
        StoredObject object = event.object();
        if (selection.everything()) {
            WatchEventType seen =
                    switch (event.type()) {
                        case ADDED -> WatchEventType.ADDED;
                        case MODIFIED -> WatchEventType.MODIFIED;
                        case DELETED -> WatchEventType.DELETED;
                    };
            writer.object(seen, shaped(object), out);
            return;
        }
        boolean is = event.type() != StoreEvent.Type.DELETED && selection.matches(object);
        boolean was = was(event, is);
        if (is) {
            writer.object(was ? WatchEventType.MODIFIED : WatchEventType.ADDED, shaped(object), out);
        } else if (was) {
            writer.object(WatchEventType.DELETED, lastSeen(event), out);
        }
    }

    /** Whether all that changed is what the kind does not show. */
    private boolean isUnseen(StoreEvent event) {
        return type.conversion() != null
                && type.conversion().isExcerpt()
                && event.type() == StoreEvent.Type.MODIFIED
                && event.previous() != null
                && selection.matches(event.object()) == selection.matches(event.previous())
                && Arrays.equals(
                        shaped(event.object()), StoredToServedConverter.at(event.revision(), shaped(event.previous())));
    }

    /**
     * Whether the watcher knew the object before. Where the state before is not kept any more it is taken to have known
     * it: a second ADDED or a needless DELETED would be worse than an update of, or a farewell to, what it never saw.
     */
    private boolean was(StoreEvent event, boolean is) {
        if (event.type() == StoreEvent.Type.ADDED) {
            return false;
        }
        if (event.previous() != null) {
            return selection.matches(event.previous());
        }
        return event.type() == StoreEvent.Type.DELETED
                ? selection.matches(event.object())
                : is || !event.previousKnown();
    }

    /** The last state that was selected, but at the revision of the change that ended it. */
    private byte[] lastSeen(StoreEvent event) {
        if (event.type() == StoreEvent.Type.DELETED && selection.matches(event.object()) || event.previous() == null) {
            return shaped(event.object());
        }
        return StoredToServedConverter.at(event.revision(), shaped(event.previous()));
    }

    /** @param initialEnd whether this is the mark after the initial events */
    void bookmark(Revision revision, boolean initialEnd, ByteArrayOutputStream out) {
        ObjectNode mark = Json.object().put("kind", type.kind()).put("apiVersion", type.apiVersion());
        ObjectNode metadata = mark.putObject("metadata").put("resourceVersion", revision.toString());
        metadata.putNull("creationTimestamp");
        if (initialEnd) {
            metadata.putObject("annotations").put("k8s.io/initial-events-end", "true");
        }
        writer.bookmark(mark, out);
    }

    void error(ApiException refusal, ByteArrayOutputStream out) {
        writer.error(refusal, out);
    }
}
