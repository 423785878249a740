package org.nakhoda.db.writer;

import java.util.concurrent.CompletableFuture;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;

/** A write that waits for its outcome. */
record PendingWrite(Write write, CompletableFuture<WriteOutcome> outcome) {
    static PendingWrite of(Write write) {
        return new PendingWrite(write, new CompletableFuture<>());
    }

    void fail(StoreException.Reason reason, String message, Throwable cause) {
        outcome.completeExceptionally(new StoreException(reason, message, cause));
    }
}
