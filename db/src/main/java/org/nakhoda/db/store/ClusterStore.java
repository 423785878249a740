package org.nakhoda.db.store;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.membership.MasterAdministration;

/**
 * The cluster's state. Reads are served from memory and never wait for the database. Writes are checked, numbered and
 * committed in batches by one writer, and become visible to readers and watchers only when they are durable.
 */
public interface ClusterStore extends AutoCloseable {
    /** The newest revision that readers see. Never goes back, not even over a crash. */
    Revision revision();

    Optional<StoredObject> get(ResourceKey key);

    /**
     * All objects of a resource at one revision, in key order.
     *
     * @param namespace empty for all namespaces, or for a cluster-scoped resource
     */
    ListResult list(GroupResource resource, String namespace);

    /**
     * The same list as it was at {@code revision}: how a limited list is continued.
     *
     * @return empty if that revision is not retained any more (the caller answers 410)
     */
    Optional<ListResult> listAt(GroupResource resource, String namespace, Revision revision);

    /**
     * Checks the write's precondition, commits it durably and applies it.
     *
     * @return an {@link WriteOutcome}; a lost precondition is a value. Completes exceptionally only with
     *     {@link StoreException}. Callbacks must not block: they may run on the writer's thread.
     */
    CompletableFuture<WriteOutcome> commit(Write write);

    /**
     * Every change of a resource after {@code after}, once and in order.
     *
     * @param namespace empty for all
     * @throws CompactedException if events after {@code after} are not retained any more
     */
    WatchStream watch(GroupResource resource, String namespace, Revision after) throws CompactedException;

    /** The same, but changes may be left out if the object has another value in this field both before and after them. */
    default WatchStream watch(GroupResource resource, String namespace, FieldValue wanted, Revision after)
            throws CompactedException {
        return watch(resource, namespace, after);
    }

    /** Whether a watch that begins after this revision would not have to ask the database. */
    default boolean isInMemory(Revision after) {
        return true;
    }

    /**
     * Waits until readers here see everything that had been acknowledged anywhere before the call: what makes a read
     * linearizable. As good as free where it leads.
     *
     * @throws StoreException UNAVAILABLE if that cannot be said in time, because no majority of the masters can be reached
     */
    default void awaitCurrent() {}

    /** Whether what {@link #awaitCurrent} waits for is certain already. Never waits. */
    default boolean isCurrent() {
        return false;
    }

    /**
     * Writes all objects as of {@link #revision} and the history up to it, as {@link org.nakhoda.config.backup} says, not
     * compressed, and encrypted as in the database. Memory does not grow with the cluster; writes go on meanwhile.
     *
     * @param product the version that writes, for people
     * @throws IOException if the stream or the database fails; what was written then is no whole backup and reads as none
     */
    default void backup(OutputStream out, String product) throws IOException {
        throw new UnsupportedOperationException("this store is not persistent");
    }

    /**
     * Opens the history, up to {@link #revision}. Unlike other reads this asks the database; the caller closes it.
     *
     * @throws StoreException UNAVAILABLE, or OVERLOADED if too many do so at once
     */
    default HistoryReader past() {
        throw new UnsupportedOperationException("this store is not persistent");
    }

    /** The masters, of whom this process is one; empty if the store knows of no others and never will. */
    default Optional<MasterAdministration> masters() {
        return Optional.empty();
    }

    /** The leadership epoch under which this process writes; empty while it does not lead. */
    Optional<Long> epoch();

    /**
     * A write and a read through to the database, within a deadline.
     *
     * @return empty if the store is well, or what is wrong with it
     */
    Optional<String> probe();

    /** What keeps this master from writing to an external database, whether it leads or not. Empty with an embedded one. */
    default Optional<String> probeExternalDatabase() {
        return Optional.empty();
    }

    /** What the store holds now; for metrics. */
    StoreStats figures();

    /** For metrics. */
    default StoreUsage usage() {
        return StoreUsage.NONE;
    }

    /** Which encryption keys this master has, and which are needed. */
    default EncryptionKeyStatus keyStatus() {
        return EncryptionKeyStatus.NONE;
    }

    /**
     * The size and the fsyncs of this master's own database, for metrics. Waits for the database a second at most.
     *
     * @return empty if the database is silent, or does not count that
     */
    default Optional<DatabaseStatistics> databaseStatistics() {
        return Optional.empty();
    }

    /** Has somebody told of the commits of this process from now on, as often as it leads. */
    void observe(CommitObserver observer);

    @Override
    void close();
}
