package org.nakhoda.apiserver.registry;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AllocatingWriteHook.Reservation;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import tools.jackson.databind.node.ObjectNode;

/** The last step of every write: into the stored shape, encoded once, handed to the store's writer. */
final class StoreCommitter {
    private final ClusterStore store;
    private final Catalogue catalogue;

    StoreCommitter(ClusterStore store, Catalogue catalogue) {
        this.store = store;
        this.catalogue = catalogue;
    }

    EncodedDocument encode(ResourceType type, ObjectNode object) {
        if (type.conversion() == null) {
            return CanonicalEncoder.encode(type, object);
        }
        ResourceType storage = catalogue
                .storage(type.storageResource())
                .orElseThrow(() -> new IllegalStateException(type + " is stored as a kind that is not declared"));
        ObjectNode stored = type.conversion().toStorage(object);
        if (!storage.apiVersion().equals(stored.path("apiVersion").asString(""))) {
            throw ApiException.conflict(
                    type.resource(),
                    object.path("metadata").path("name").asString(""),
                    "the storage version has changed; please try again");
        }
        return CanonicalEncoder.encode(storage, stored);
    }

    /**
     * Waits until the write is durable or lost.
     *
     * @param type as which the object was encoded
     * @throws StoreException if there is no outcome to report
     */
    WriteOutcome commit(ResourceType type, Write write) {
        return await(type, submit(write));
    }

    /** Does not wait: writes that queue up meanwhile share a transaction. {@link #await} has to follow. */
    CompletableFuture<WriteOutcome> submit(Write write) {
        return store.commit(write);
    }

    /** The second half of {@link #commit}. */
    WriteOutcome await(ResourceType type, CompletableFuture<WriteOutcome> submitted) {
        try {
            WriteOutcome outcome = submitted.join();
            if (type.conversion() != null && outcome instanceof WriteOutcome.Committed committed) {
                catalogue.storage(type.storageResource()); // so that a kind that was declared anew is known to be
                type.conversion().stored(committed.object().revision());
            }
            return outcome;
        } catch (CompletionException e) {
            if (e.getCause() instanceof StoreException failed) {
                throw failed;
            }
            throw e;
        }
    }

    /** What a failure of the store means for what was reserved for the write. */
    static Consumer<Reservation> ending(StoreException failure) {
        return failure.reason() == StoreException.Reason.UNKNOWN_OUTCOME ? Reservation::unknown : Reservation::released;
    }
}
