package org.nakhoda.db.store;

import java.util.zip.CRC32C;
import org.nakhoda.api.meta.Revision;

/**
 * One change. {@code object} is the state after it (for DELETED: the last state, at the deletion's revision).
 *
 * @param previous the state before, by which a selector's watcher tells entering from changing; null after a creation,
 *     and for old events whose predecessor is not retained any more ({@code previousKnown} tells the two apart)
 */
public record StoreEvent(Type type, StoredObject object, StoredObject previous, boolean previousKnown) {
    public enum Type {
        ADDED,
        MODIFIED,
        DELETED
    }

    public Revision revision() {
        return object.revision();
    }

    /** Stands for the checksum at a revision that has no event. */
    public static final long NO_CHECKSUM = -1;

    /** Tells apart two events that were given the same revision in different histories. Not negative. */
    public long checksum() {
        CRC32C crc = new CRC32C();
        crc.update(type.name().charAt(0));
        crc.update(object.json());
        return crc.getValue();
    }

    /** Estimated heap use in bytes, including the previous state, which nothing else may hold any more. */
    public long heapBytes() {
        return object.heapBytes() + (previous == null ? 0 : previous.heapBytes());
    }
}
