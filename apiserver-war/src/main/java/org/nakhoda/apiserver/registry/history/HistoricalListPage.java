package org.nakhoda.apiserver.registry.history;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;

/** One page of a list as it was, bounded in bytes. It holds a share of a {@link HistoricalListMemoryBudget} until it is {@link #sent}. */
public final class HistoricalListPage {
    /** A list with a {@code limit} ends its page at this size, as Kubernetes allows. */
    private static final long PAGE_BYTES = 4 << 20;

    private final ClusterStore store;
    private final Revision revision;
    private final long limit;
    private final Predicate<StoredObject> selected;
    private final long largest;
    private final HistoricalListMemoryBudget.Share share;
    private final List<StoredObject> objects = new ArrayList<>();
    private long bytes;
    private boolean more;

    /** @param limit 0 for none */
    HistoricalListPage(
            ClusterStore store,
            Revision revision,
            long limit,
            Predicate<StoredObject> selected,
            HistoricalListMemoryBudget budget,
            String user) {
        this.store = store;
        this.revision = revision;
        this.limit = limit;
        this.selected = selected;
        this.largest = budget.perUser();
        this.share = budget.open(user);
    }

    /**
     * @return false if the page is full without this object
     * @throws ApiException if there is no memory for it
     */
    boolean add(StoredObject object) {
        if (!selected.test(object)) {
            return true;
        }
        more = limit > 0 && (objects.size() == limit || bytes >= PAGE_BYTES);
        if (more) {
            return false;
        }
        // An object that has not changed since is in memory anyway.
        if (store.get(object.key())
                .filter(now -> now.revision().equals(object.revision()))
                .isEmpty()) {
            bytes += object.heapBytes();
            if (bytes > largest) {
                throw ApiException.badRequest("asOf: this list is larger than " + (largest >> 20)
                        + " MiB; read it in pages with limit=500 and continue, or add a selector");
            }
            if (!share.hold(bytes)) {
                throw ApiException.tryAgain(
                        Reason.TOO_MANY_REQUESTS, "too many large lists with asOf are being sent; try again", 1, "");
            }
        }
        objects.add(object);
        return true;
    }

    public Revision revision() {
        return revision;
    }

    public List<StoredObject> objects() {
        return objects;
    }

    /** Whether further objects follow the last one. */
    public boolean more() {
        return more;
    }

    /** The same response, which gives the memory back when its body is written. */
    public ApiResponse sent(ApiResponse response) {
        if (!(response.body() instanceof ApiResponse.Body.Streamed body)) {
            release();
            return response;
        }
        return new ApiResponse(
                response.status(),
                response.headers(),
                new ApiResponse.Body.Streamed(body.contentType(), body.size(), out -> {
                    try {
                        body.writer().write(out);
                    } finally {
                        release();
                    }
                }));
    }

    /** Idempotent. */
    public void release() {
        share.release();
    }
}
