package org.nakhoda.apiserver.registry.watch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.api.status.StatusCause;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.representation.NegotiatedRepresentation;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.apiserver.request.representation.WatchEventWriter;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;

/** Starts watches. */
public final class WatchHandler {
    /** Without timeoutSeconds a watch ends after this time to twice this time, so that not all end together. */
    private static final Duration LEAST_TIMEOUT = Duration.ofMinutes(30);

    private final ClusterStore store;
    private final ReadBarrier barrier;
    private final BroadcastPacer pacer;
    private final Map<ResourceType, WatchBroadcast> broadcasts = new HashMap<>();
    private final ScheduledExecutorService timer;

    /** @param timer runs the short reminders of all watches */
    public WatchHandler(ClusterStore store, ScheduledExecutorService timer) {
        this.store = store;
        this.barrier = new ReadBarrier(store);
        this.timer = timer;
        this.pacer = new BroadcastPacer(timer);
    }

    /**
     * @throws ApiException if the request cannot be read
     */
    public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type, AccessPeriodGuard guard) {
        WatchEventWriter writer =
                NegotiatedRepresentation.negotiate(request, type).events(type, request);
        RequestSelectors selection = RequestSelectors.of(request, type).named(target.name());
        Optional<Revision> asked = RequestedResourceVersion.parameter(request);
        boolean bookmarks = request.flag("allowWatchBookmarks");
        InitialEvents initial = initialEvents(request, asked);
        WatchEventEncoder frames = new WatchEventEncoder(type, writer, selection, guard);
        if (initial == InitialEvents.NONE && asked.isPresent() && isCheaperToList(request, frames, asked.get())) {
            WatchResponseStream expired =
                    WatchResponseStream.failed(frames, RequestedResourceVersion.expired(asked.get()));
            return new ApiResponse(200, Map.of(), new Body.Frames(writer.contentType(), expired));
        }
        WatchResponseStream watch = open(target, type, asked, initial, bookmarks, frames, guard, timeout(request));
        if (isBroadcast(request, target, frames)) {
            watch.paceBy(pacer.forNode(request.caller().name()));
            Optional<WatchBroadcast.Reader> reader =
                    isShareable(request, type, selection) ? newReader(type, frames) : Optional.empty();
            if (reader.isPresent()) {
                FrameSource shared = new BroadcastWatchResponse(watch, reader.get());
                return new ApiResponse(
                        200, Map.of("Content-Encoding", "gzip"), new Body.Frames(writer.contentType(), shared));
            }
        }
        return new ApiResponse(200, Map.of(), new Body.Frames(writer.contentType(), watch));
    }

    /** To find its own changes in the history, each node would read those of all nodes. After a restart, all nodes come at once. */
    private boolean isCheaperToList(ApiRequest request, WatchEventEncoder frames, Revision after) {
        return request.caller().groups().contains(UserInfo.GROUP_NODES)
                && frames.indexedValue().isPresent()
                && after.value() != 0
                && !store.isInMemory(after);
    }

    /** Whether this is a node's watch of something that all nodes watch. */
    private static boolean isBroadcast(ApiRequest request, RequestInfo target, WatchEventEncoder frames) {
        return request.caller().groups().contains(UserInfo.GROUP_NODES)
                && target.namespace().isEmpty()
                && frames.indexedValue().isEmpty();
    }

    /** Whether the response is the same for all nodes, and the client takes it compressed. */
    private static boolean isShareable(ApiRequest request, ResourceType type, RequestSelectors selection) {
        return type.conversion() != null
                && type.conversion().isExcerpt()
                && selection.everything()
                && request.header("accept").equals(Optional.of(ApiResponse.JSON))
                && request.header("accept-encoding").equals(Optional.of("gzip"))
                && request.header("upgrade").isEmpty();
    }

    /** Empty if the store is closing or was just reset. */
    private Optional<WatchBroadcast.Reader> newReader(ResourceType type, WatchEventEncoder frames) {
        synchronized (broadcasts) {
            Optional<WatchBroadcast.Reader> reader =
                    Optional.ofNullable(broadcasts.get(type)).flatMap(WatchBroadcast::newReader);
            if (reader.isPresent()) {
                return reader;
            }
            Revision now = store.revision();
            try {
                broadcasts.put(
                        type, new WatchBroadcast(store.watch(type.storageResource(), "", now), now, frames, timer));
            } catch (CompactedException e) {
                return Optional.empty();
            }
            return broadcasts.get(type).newReader();
        }
    }

    /** What a watcher gets before the changes. */
    private enum InitialEvents {
        NONE,
        /** Every object as ADDED. */
        OBJECTS,
        /** Every object as ADDED, and then a bookmark that says so. */
        OBJECTS_AND_MARK
    }

    private WatchResponseStream open(
            RequestInfo target,
            ResourceType type,
            Optional<Revision> asked,
            InitialEvents initial,
            boolean bookmarks,
            WatchEventEncoder frames,
            AccessPeriodGuard guard,
            Duration timeout) {
        GroupResource resource = type.storageResource();
        try {
            barrier.await(asked);
            if (initial == InitialEvents.NONE) {
                asked.filter(from -> from.value() != 0).ifPresent(guard::requireAccessSince);
            }
        } catch (ApiException e) {
            if (e.reason() == Reason.TIMEOUT || e.reason() == Reason.EXPIRED) {
                return WatchResponseStream.failed(frames, e);
            }
            throw e;
        }
        Revision now = store.revision();
        try {
            if (initial != InitialEvents.NONE) {
                ListResult listing = store.list(resource, target.namespace());
                if (StoredToServedConverter.isReadTogether(type)) {
                    StoredToServedConverter.readAll(
                            type,
                            listing.objects().stream().map(StoredObject::json).toList());
                }
                WatchStream stream = subscribe(resource, target.namespace(), frames, listing.revision());
                boolean mark = initial == InitialEvents.OBJECTS_AND_MARK;
                return WatchResponseStream.after(listing, mark, stream, frames, bookmarks, timeout, timer);
            }
            Revision from = asked.filter(r -> r.value() != 0).orElse(now);
            WatchStream stream = subscribe(resource, target.namespace(), frames, from);
            return WatchResponseStream.changes(from, stream, frames, bookmarks, timeout, timer);
        } catch (CompactedException e) {
            return WatchResponseStream.failed(frames, ApiException.of(Reason.EXPIRED, e.getMessage()));
        }
    }

    /** A watch in one namespace is not indexed, so that any change there can end it once the namespace was recreated. */
    private WatchStream subscribe(GroupResource resource, String namespace, WatchEventEncoder frames, Revision after)
            throws CompactedException {
        Optional<FieldValue> wanted = namespace.isEmpty() ? frames.indexedValue() : Optional.empty();
        return wanted.isPresent()
                ? store.watch(resource, namespace, wanted.get(), after)
                : store.watch(resource, namespace, after);
    }

    private static InitialEvents initialEvents(ApiRequest request, Optional<Revision> asked) {
        boolean fromNow = asked.isEmpty() || asked.get().value() == 0;
        boolean sent = request.query().containsKey("sendInitialEvents");
        String match = request.parameter("resourceVersionMatch").orElse("");
        List<StatusCause> faults = new ArrayList<>(0);
        if (sent && !match.equals("NotOlderThan")) {
            faults.add(RequestedResourceVersion.forbidden(
                    "resourceVersionMatch", "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"));
        }
        if (!sent && !match.isEmpty()) {
            faults.add(RequestedResourceVersion.forbidden(
                    "resourceVersionMatch",
                    "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"));
        }
        if (!faults.isEmpty()) {
            throw RequestedResourceVersion.invalid(faults);
        }
        if (!sent) {
            return fromNow ? InitialEvents.OBJECTS : InitialEvents.NONE;
        }
        if (!request.flag("sendInitialEvents")) {
            return InitialEvents.NONE;
        }
        return request.flag("allowWatchBookmarks") ? InitialEvents.OBJECTS_AND_MARK : InitialEvents.OBJECTS;
    }

    /** @throws ApiException BAD_REQUEST if {@code timeoutSeconds} is not a number */
    public static Duration timeout(ApiRequest request) {
        String text = request.parameter("timeoutSeconds").orElse("");
        if (!text.isEmpty()) {
            try {
                long seconds = Long.parseLong(text);
                if (seconds > 0) {
                    return Duration.ofSeconds(
                            Math.min(seconds, Duration.ofDays(1).toSeconds()));
                }
            } catch (NumberFormatException e) {
                throw ApiException.badRequest("timeoutSeconds \"" + text + "\" is not a number");
            }
        }
        long least = LEAST_TIMEOUT.toMillis();
        return Duration.ofMillis(least + ThreadLocalRandom.current().nextLong(least));
    }
}
