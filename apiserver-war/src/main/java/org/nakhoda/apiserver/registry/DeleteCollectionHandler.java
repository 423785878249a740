package org.nakhoda.apiserver.registry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.representation.NegotiatedRepresentation;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;

/**
 * Deletes what a list with the same parameters would show, and answers with that list. Each object is admitted and decided by
 * itself, in the list's order, but does not wait until those before it are durable: so the store commits many in one
 * transaction. After a failure no further object is begun; those under way are finished before it is answered.
 */
final class DeleteCollectionHandler {
    /** So few that all requests that have a seat cannot fill the store's queue together. */
    private static final int MOST_UNDER_WAY = 128;

    /** Each write under way holds a copy of its object. */
    private static final long MOST_BYTES_UNDER_WAY = 4L << 20;

    private final ListHandler list;
    private final DeleteHandler delete;

    DeleteCollectionHandler(ListHandler list, DeleteHandler delete) {
        this.list = list;
        this.delete = delete;
    }

    ApiResponse handle(RequestContext call) {
        NegotiatedRepresentation accepted = NegotiatedRepresentation.negotiate(call.request(), call.type());
        DeleteOptions options = DeleteOptions.of(call);
        ListHandler.Selected selected = list.select(call);
        if (StoredToServedConverter.isReadTogether(call.type())) {
            StoredToServedConverter.readAll(
                    call.type(),
                    selected.objects().stream().map(StoredObject::json).toList());
        }
        List<byte[]> deleted = new Sweep(call, options).over(selected.objects());
        DeleteHandler.warn(call, options);
        return ObjectResponses.list(call, accepted, selected.position(), deleted);
    }

    private record Begun(StoredObject listed, DeleteHandler.Attempt attempt) {}

    /** One request's way through its objects. */
    private final class Sweep {
        private final RequestContext call;
        private final DeleteOptions options;
        private final Deque<Begun> underWay = new ArrayDeque<>();
        private final List<byte[]> deleted = new ArrayList<>();
        private long bytesUnderWay;
        private RuntimeException failure;

        Sweep(RequestContext call, DeleteOptions options) {
            this.call = call;
            this.options = options;
        }

        /** @return the objects as they were listed, without those that somebody else deleted first */
        List<byte[]> over(List<StoredObject> objects) {
            for (StoredObject object : objects) {
                while (!underWay.isEmpty()
                        && (full() || !underWay.element().attempt.pending())) {
                    finishOldest();
                }
                if (failure != null) {
                    break;
                }
                begin(object);
            }
            while (!underWay.isEmpty()) {
                finishOldest();
            }
            if (failure != null) {
                throw failure;
            }
            return deleted;
        }

        private boolean full() {
            return underWay.size() >= MOST_UNDER_WAY || bytesUnderWay >= MOST_BYTES_UNDER_WAY;
        }

        private void begin(StoredObject object) {
            RequestInfo target =
                    call.target().object(object.key().namespace(), object.key().name());
            try {
                underWay.add(new Begun(object, delete.begin(call.about(call.type(), target), options)));
                bytesUnderWay += object.json().length;
            } catch (RuntimeException e) {
                failed(e);
            }
        }

        private void finishOldest() {
            Begun oldest = underWay.remove();
            bytesUnderWay -= oldest.listed.json().length;
            try {
                oldest.attempt.finish();
                deleted.add(oldest.listed.json());
            } catch (RuntimeException e) {
                failed(e);
            }
        }

        /** The first failure is the answer, unless a write's outcome is unknown: no other answer may hide that. */
        private void failed(RuntimeException e) {
            boolean gone = e instanceof ApiException refusal && refusal.reason() == Reason.NOT_FOUND;
            boolean unknown =
                    e instanceof StoreException lost && lost.reason() == StoreException.Reason.UNKNOWN_OUTCOME;
            if (unknown || (failure == null && !gone)) {
                failure = e;
            }
        }
    }
}
