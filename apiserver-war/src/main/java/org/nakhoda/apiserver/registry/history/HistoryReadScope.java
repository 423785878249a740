package org.nakhoda.apiserver.registry.history;

import java.util.function.Function;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.StoreException;

/** Opens the store's history for one request. */
final class HistoryReadScope {
    private final ClusterStore store;
    private final ReadBarrier barrier;

    HistoryReadScope(ClusterStore store) {
        this.store = store;
        this.barrier = new ReadBarrier(store);
    }

    /**
     * The past holds all that was acknowledged anywhere before the call.
     *
     * @throws ApiException SERVICE_UNAVAILABLE or TOO_MANY_REQUESTS if it cannot be read now
     */
    <T> T of(Function<HistoryReader, T> question) {
        barrier.awaitNewest();
        try (HistoryReader past = store.past()) {
            return question.apply(past);
        } catch (StoreException e) {
            throw ApiException.tryAgain(
                    e.reason() == StoreException.Reason.OVERLOADED
                            ? Reason.TOO_MANY_REQUESTS
                            : Reason.SERVICE_UNAVAILABLE,
                    "the history is temporarily unavailable: " + e.getMessage() + "; try again",
                    1,
                    "");
        }
    }
}
