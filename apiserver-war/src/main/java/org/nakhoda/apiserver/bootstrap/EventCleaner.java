package org.nakhoda.apiserver.bootstrap;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Deletes Events an hour after their last write, as Kubernetes' {@code --event-ttl} does, and sooner if they take too much of the memory for
 * objects. As in Kubernetes, such a deletion passes neither admission nor audit. The history keeps the Events for its own time.
 */
public final class EventCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(EventCleaner.class);
    private static final GroupResource EVENTS = GroupResource.core("events");
    private static final ResourceType TYPE =
            BuiltinCatalogue.instance().storage(EVENTS).orElseThrow();
    private static final Duration TIME_TO_LIVE = Duration.ofHours(1);
    private static final Duration PERIOD = Duration.ofSeconds(15);

    /** Events get one part in so many of the memory for objects. */
    private static final int MEMORY_SHARE = 8;

    /** Deletions that are committed together. Other writes wait for one such batch at most. */
    private static final int BATCH = 200;

    private static final WriteOrigin ORIGIN =
            new WriteOrigin(DefaultObjectsInitializer.API_SERVER.name(), "kube-apiserver", WriteOrigin.NO_PARENT, true);

    private final ClusterStore store;
    private final InstantSource clock;
    private final BackgroundLoop loop;
    private final ScheduledExecutorService timer;

    /** The store's revision at each cleanup of the last hour. A change of leader resets the time to live, as in etcd. */
    private final NavigableMap<Instant, Revision> revisions = new TreeMap<>();

    /** @param executor for tasks that may wait */
    public EventCleaner(ClusterStore store, InstantSource clock, Executor executor, ScheduledExecutorService timer) {
        this.store = store;
        this.clock = clock;
        this.loop = new BackgroundLoop("event cleanup", executor, this::clean);
        this.timer = timer;
    }

    public void begin() {
        loop.tick(timer, PERIOD);
    }

    public void end() {
        loop.stopTicking();
    }

    void clean() {
        Instant now = clock.instant();
        ListResult events = store.list(EVENTS, "");
        revisions.put(now, events.revision());
        Map.Entry<Instant, Revision> anHourAgo = revisions.floorEntry(now.minus(TIME_TO_LIVE));
        if (anHourAgo != null) {
            revisions.headMap(anHourAgo.getKey()).clear();
        }
        long limit = store.usage().objectLimit();
        List<StoredObject> surplus = surplus(
                events.objects(),
                anHourAgo == null ? Revision.NONE : anHourAgo.getValue(),
                limit == 0 ? Long.MAX_VALUE : limit / MEMORY_SHARE);
        for (int from = 0; from < surplus.size() && store.epoch().isPresent(); from += BATCH) {
            CompletableFuture.allOf(surplus.subList(from, Math.min(surplus.size(), from + BATCH)).stream()
                            .map(this::delete)
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
        LOG.debug("Deleted {} Events", surplus.size());
    }

    /** The expired Events, and as many others as exceed the room: always the oldest of the namespace that has most, so that a flood removes only its own. */
    static List<StoredObject> surplus(List<StoredObject> events, Revision expiredUpTo, long roomBytes) {
        List<StoredObject> surplus = new ArrayList<>();
        Map<String, NamespaceEvents> byNamespace = new HashMap<>();
        long bytes = 0;
        for (StoredObject event : events) {
            if (event.revision().isAfter(expiredUpTo)) {
                byNamespace
                        .computeIfAbsent(event.key().namespace(), name -> new NamespaceEvents())
                        .add(event);
                bytes += event.heapBytes();
            } else {
                surplus.add(event);
            }
        }
        Queue<NamespaceEvents> largestFirst =
                new PriorityQueue<>(Comparator.comparingLong(namespace -> -namespace.bytes));
        largestFirst.addAll(byNamespace.values());
        while (bytes > roomBytes) {
            NamespaceEvents largest = largestFirst.remove();
            StoredObject oldest = largest.removeOldest();
            surplus.add(oldest);
            bytes -= oldest.heapBytes();
            largestFirst.add(largest);
        }
        return surplus;
    }

    /** An Event that was written again meanwhile stays. */
    private CompletableFuture<WriteOutcome> delete(StoredObject event) {
        EncodedDocument last = CanonicalEncoder.encode(TYPE, (ObjectNode) Json.parse(event.json()));
        return store.commit(new Write.Delete(event.key(), event.revision(), last, ORIGIN));
    }

    private static final class NamespaceEvents {
        private final Queue<StoredObject> oldestFirst = new PriorityQueue<>(
                Comparator.comparingLong(event -> event.revision().value()));
        private long bytes;

        void add(StoredObject event) {
            oldestFirst.add(event);
            bytes += event.heapBytes();
        }

        StoredObject removeOldest() {
            StoredObject oldest = oldestFirst.remove();
            bytes -= oldest.heapBytes();
            return oldest;
        }
    }
}
