package org.nakhoda.db.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.backup.Origin;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;

/**
 * The kept history up to one revision, read from this master's database. For one thread and one request: it holds a
 * connection. Every method may throw {@link StoreException} UNAVAILABLE.
 */
public interface Past extends AutoCloseable {
    /** What readers saw when this was opened. Nothing later is shown. */
    Revision newest();

    /** The time from which on every state can be made; empty while there are no writes. */
    Optional<Instant> begin();

    /** The last write until then; empty if the history begins later. */
    Optional<Revision> revisionAt(Instant time);

    /**
     * Objects as they were, in key order.
     *
     * @param namespace empty for all
     * @param name empty for all
     * @param revision not after {@link #newest}
     * @return empty if the history does not reach there
     */
    Optional<Listing> listAt(GroupResource resource, String namespace, String name, Revision revision);

    /** The newest writes between two revisions, both left out; newest first. */
    List<PastWrite> writes(WriteFilter filter, Revision after, Revision before, int max);

    /** The documents around writes, in their order; a write that has been compacted since is missing. */
    List<Versions> versions(List<PastWrite> writes);

    /** All objects that were ever written with one of these as their {@link Origin#parent}. */
    Set<ResourceKey> children(Set<Long> parents);

    @Override
    void close();

    /**
     * @param before empty for an addition, and where it is not kept any more
     * @param after of a deletion: the last state
     */
    @SuppressWarnings("ArrayRecordComponent") // read once, never compared
    record Versions(PastWrite write, Optional<byte[]> before, byte[] after) {}
}
