package org.nakhoda.apiserver.registry;

import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.registry.history.HistoricalReads;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.apiserver.registry.watch.RequestedResourceVersion;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;

/** Reads one object: its stored bytes, as they are. */
final class GetHandler {
    private static final int SMALL_BYTES = 32 * 1024;

    private final ClusterStore store;
    private final ReadBarrier barrier;
    private final HistoricalReads past;

    GetHandler(ClusterStore store, ReadBarrier barrier, HistoricalReads past) {
        this.store = store;
        this.barrier = barrier;
        this.past = past;
    }

    ApiResponse handle(RequestContext call) {
        if (HistoricalReads.asked(call.request())) {
            return ObjectResponses.object(call, 200, earlier(call).json());
        }
        await(call);
        return ObjectResponses.object(call, 200, current(call).json());
    }

    private StoredObject earlier(RequestContext call) {
        return past.get(call.request(), call.type(), call.namespace(), call.name())
                .orElseThrow(() -> ApiException.notFound(call.resource(), call.name()));
    }

    /** Whether the object is small or not there, and nobody has to be asked whether that is the newest. */
    boolean isAtHand(ResourceKey key) {
        return store.get(key).map(object -> object.json().length <= SMALL_BYTES).orElse(true) && store.isCurrent();
    }

    /** Waits for what the request asks to see at least. */
    void await(RequestContext call) {
        barrier.await(RequestedResourceVersion.parameter(call.request()));
    }

    /**
     * @throws ApiException NOT_FOUND
     */
    StoredObject current(RequestContext call) {
        return store.get(call.key()).orElseThrow(() -> ApiException.notFound(call.resource(), call.name()));
    }
}
