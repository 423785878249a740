package org.nakhoda.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.table.TableListMetadata;
import org.nakhoda.apiserver.registry.ListOptions.Freshness;
import org.nakhoda.apiserver.registry.history.HistoricalListPage;
import org.nakhoda.apiserver.registry.history.HistoricalReads;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.apiserver.registry.watch.RequestSelectors;
import org.nakhoda.apiserver.registry.watch.RequestedResourceVersion;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.representation.NegotiatedRepresentation;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoredObject;

/** Lists a collection at one revision, whole or in pages. */
final class ListHandler {
    private final ClusterStore store;
    private final ReadBarrier barrier;
    private final HistoricalReads past;
    private final ListSnapshotLifetime paged = new ListSnapshotLifetime();

    ListHandler(ClusterStore store, ReadBarrier barrier, HistoricalReads past) {
        this.store = store;
        this.barrier = barrier;
        this.past = past;
    }

    ApiResponse handle(RequestContext call) {
        NegotiatedRepresentation accepted = NegotiatedRepresentation.negotiate(call.request(), call.type());
        if (HistoricalReads.asked(call.request())) {
            return earlier(call, accepted);
        }
        Selected selected = select(call);
        return ObjectResponses.list(call, accepted, selected.position(), bytes(selected.objects));
    }

    private ApiResponse earlier(RequestContext call, NegotiatedRepresentation accepted) {
        RequestSelectors selection =
                RequestSelectors.of(call.request(), call.type()).named(call.name());
        ListOptions options = ListOptions.of(call.request());
        HistoricalReads.Paging paging = new HistoricalReads.Paging(
                options.from().filter(token -> !token.anyRevision()).map(ContinueToken::revision),
                options.from()
                        .map(token -> new ResourceKey(call.type().storageResource(), token.namespace(), token.name())),
                options.limit());
        HistoricalListPage page = past.list(
                call.request(),
                call.type(),
                call.namespace(),
                paging,
                object -> selection.everything() || selection.matches(object));
        try {
            String next = null;
            if (page.more()) {
                ResourceKey last = page.objects().get(page.objects().size() - 1).key();
                next = new ContinueToken(page.revision(), last.namespace(), last.name()).encode();
            }
            return page.sent(ObjectResponses.list(
                    call, accepted, new TableListMetadata(page.revision(), next, null), bytes(page.objects())));
        } catch (RuntimeException e) {
            page.release();
            throw e;
        }
    }

    /**
     * The objects that a request asks for.
     *
     * @throws ApiException if the request cannot be read, or the revision that it asks for is not kept
     */
    Selected select(RequestContext call) {
        RequestSelectors selection =
                RequestSelectors.of(call.request(), call.type()).named(call.name());
        ListOptions options = ListOptions.of(call.request());
        ListResult listing = listing(call, options);
        return page(listing, start(call, listing.objects(), options.from()), options, selection);
    }

    private ListResult listing(RequestContext call, ListOptions options) {

        if (options.limit() > 0 || options.from().isPresent()) {
            paged.saw(store.revision(), call.time());
        }
        if (options.from().filter(token -> !token.anyRevision()).isPresent()) {
            ContinueToken token = options.from().get();
            return Optional.of(token.revision())
                    .filter(state -> !paged.outlived(state))
                    .flatMap(state -> at(call, state))
                    .orElseThrow(() -> ApiException.expired(
                            "the continue token has expired, because revision " + token.revision()
                                    + " was compacted: list again without continue, or use the token in this"
                                    + " response, which returns the remaining objects as they are now and misses"
                                    + " changes to those already read",
                            token.atAnyRevision().encode()));
        }
        if (options.from().isEmpty() && options.freshness() == Freshness.EXACT) {
            Revision exact = options.revision().orElseThrow();
            return at(call, exact).orElseThrow(() -> RequestedResourceVersion.expired(exact));
        }
        barrier.await(options.revision());
        return store.list(call.type().storageResource(), call.namespace());
    }

    private Optional<ListResult> at(RequestContext call, Revision revision) {
        barrier.awaitRevision(revision);
        past.guard(call.request(), call.target(), call.type()).requireAccessSince(revision);
        return store.listAt(call.type().storageResource(), call.namespace(), revision);
    }

    /** The first object after the token's. */
    private static int start(RequestContext call, List<StoredObject> objects, Optional<ContinueToken> from) {
        if (from.isEmpty()) {
            return 0;
        }
        ResourceKey after = new ResourceKey(
                call.type().storageResource(),
                from.get().namespace(),
                from.get().name());
        int low = 0;
        int high = objects.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (objects.get(middle).key().compareTo(after) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static Selected page(ListResult listing, int start, ListOptions options, RequestSelectors selection) {
        long limit = options.limit();
        long bytesLeft = options.limitBytes() == 0 ? Long.MAX_VALUE : options.limitBytes();
        List<StoredObject> objects = listing.objects();
        boolean everything = selection.everything();
        if (everything && limit == 0) {
            return new Selected(listing.revision(), objects.subList(start, objects.size()), null, null);
        }
        List<StoredObject> chosen = new ArrayList<>();
        int at = start;
        for (; at < objects.size() && (limit == 0 || chosen.size() < limit) && bytesLeft > 0; at++) {
            StoredObject object = objects.get(at);
            if (everything || selection.matches(object)) {
                chosen.add(object);
                bytesLeft -= object.json().length;
            }
        }
        if (at == objects.size()) {
            return new Selected(listing.revision(), chosen, null, null);
        }
        ResourceKey last = objects.get(at - 1).key();
        return new Selected(
                listing.revision(),
                chosen,
                new ContinueToken(listing.revision(), last.namespace(), last.name()).encode(),
                everything ? (long) (objects.size() - at) : null);
    }

    /**
     * One page of a list.
     *
     * @param next continues the list; null on the last page
     * @param remaining how many objects follow; null if that is not known
     */
    record Selected(Revision revision, List<StoredObject> objects, String next, Long remaining) {
        TableListMetadata position() {
            return new TableListMetadata(revision, next, remaining);
        }
    }

    /** In a loop of its own, in which the processor waits for the memory of many objects at once. */
    private static List<byte[]> bytes(List<StoredObject> objects) {
        Object[] all = objects.toArray();
        List<byte[]> bytes = new ArrayList<>(all.length);
        for (Object object : all) {
            bytes.add(((StoredObject) object).json());
        }
        return bytes;
    }
}
