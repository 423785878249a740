package org.nakhoda.db.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;

/**
 * The kept history up to one revision, read from this master's database. For one thread and one request: it holds a
 * connection. Every method may throw {@link StoreException} UNAVAILABLE.
 */
public interface HistoryReader extends AutoCloseable {
    /** What readers saw when this was opened. Nothing later is shown. */
    Revision newest();

    /** The time from which on every state can be made; empty while there are no writes. */
    default Optional<Instant> begin() {
        return begin(Optional.empty(), "");
    }

    /**
     * The same for a part of the cluster. The history of a namespace that writes much is shorter than that of the others.
     *
     * @param resource empty for all
     * @param namespace empty for all
     */
    Optional<Instant> begin(Optional<GroupResource> resource, String namespace);

    /** The last write until then; empty if the history begins later. */
    Optional<Revision> revisionAt(Instant time);

    /**
     * Shows a visitor objects as they were, in key order, until it returns false. Only a few megabytes are read ahead.
     *
     * @param namespace empty for all
     * @param name empty for all
     * @param revision not after {@link #newest}
     * @param after only objects with later keys
     * @return false if the history does not reach there; what the visitor has seen is void then
     */
    boolean scanAt(
            GroupResource resource,
            String namespace,
            String name,
            Revision revision,
            Optional<ResourceKey> after,
            Predicate<StoredObject> visitor);

    /** All that {@link #scanAt} shows; for one object, or few. Empty if the history does not reach there. */
    default Optional<ListResult> listAt(GroupResource resource, String namespace, String name, Revision revision) {
        List<StoredObject> objects = new ArrayList<>();
        return scanAt(resource, namespace, name, revision, Optional.empty(), objects::add)
                ? Optional.of(new ListResult(revision, List.copyOf(objects)))
                : Optional.empty();
    }

    /** The newest writes between two revisions, both left out; newest first. */
    List<HistoryEntry> writes(HistoryFilter filter, Revision after, Revision before, int max);

    /** Splits writes, in their order, into parts whose {@link #versions} take a few megabytes at most. */
    List<List<HistoryEntry>> parts(List<HistoryEntry> writes);

    /** The documents around one of the {@link #parts}, in their order; a write that has been compacted since is missing. */
    List<Versions> versions(List<HistoryEntry> writes);

    /** The objects that were ever written with one of these as their {@link WriteOrigin#parent}; stops after {@code max} or more. */
    Set<ResourceKey> children(Set<Long> parents, int max);

    @Override
    void close();

    /**
     * @param before empty for an addition, and where it is not kept any more
     * @param after of a deletion: the last state
     */
    @SuppressWarnings("ArrayRecordComponent") // read once, never compared
    record Versions(HistoryEntry write, Optional<byte[]> before, byte[] after) {}
}
