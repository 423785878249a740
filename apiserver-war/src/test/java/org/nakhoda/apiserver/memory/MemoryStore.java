package org.nakhoda.apiserver.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.CommitObserver;
import org.nakhoda.db.store.DatabaseStatistics;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoreStats;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import tools.jackson.databind.JsonNode;

/**
 * An in-memory fake of the store, which {@link MemoryStoreTest} holds to the store's contract. It never compacts its history and has no
 * bounds. A new store is the leader; one that is made from it follows, and they may change roles.
 */
public class MemoryStore implements ClusterStore {
    /** Of the last write of each object. */
    public final Map<ResourceKey, WriteOrigin> origins = new ConcurrentHashMap<>();

    /** Shared by all stores of one cluster. */
    private final Object lock;

    private final TreeMap<ResourceKey, StoredObject> objects = new TreeMap<>();
    private final List<Stream> streams = new ArrayList<>();
    private final List<StoreEvent> history = new ArrayList<>();
    private final List<MemoryStore> others;
    private final List<CommitObserver> observers = new CopyOnWriteArrayList<>();
    private final List<StoreEvent> held = new ArrayList<>();
    private long revision;
    private boolean holding;
    private boolean closed;
    private long oldestListed;
    private volatile Optional<Long> epoch = Optional.of(1L);
    private volatile Optional<MasterAdministration> masters = Optional.empty();
    private volatile Optional<String> fault = Optional.empty();
    private volatile Optional<DatabaseStatistics> fsyncs = Optional.empty();
    private volatile Runnable beforeCommit = () -> {};

    public MemoryStore() {
        this.lock = new Object();
        this.others = new ArrayList<>(List.of(this));
    }

    /** Follows another one. */
    public MemoryStore(MemoryStore leader) {
        this.lock = leader.lock;
        this.others = leader.others;
        this.epoch = Optional.empty();
        synchronized (lock) {
            objects.putAll(leader.objects);
            history.addAll(leader.history);
            revision = leader.revision;
            others.add(this);
        }
    }

    /** Leads from now on, if there is an epoch, or follows. */
    public void lead(Long begun) {
        epoch = Optional.ofNullable(begun);
    }

    public void masters(MasterAdministration known) {
        masters = Optional.of(known);
    }

    /** Happens once, right before the next write is looked at. */
    public void beforeCommit(Runnable happening) {
        beforeCommit = () -> {
            beforeCommit = () -> {};
            happening.run();
        };
    }

    /** What a database would say of its log; null if it is silent. */
    public void fsyncs(DatabaseStatistics told) {
        fsyncs = Optional.ofNullable(told);
    }

    /** What {@link #probe} says. */
    public void fault(String words) {
        fault = Optional.ofNullable(words);
    }

    /** From now on, lists at earlier revisions than the current one have expired. */
    public void expireEarlierLists() {
        synchronized (lock) {
            oldestListed = revision;
        }
    }

    /** Whether what others write is kept from being seen here. */
    public void hold(boolean held) {
        synchronized (lock) {
            holding = held;
            if (!held) {
                this.held.forEach(this::apply);
                this.held.clear();
            }
        }
    }

    /** Creates or replaces an object that is given as YAML-less JSON with single quotes. */
    public StoredObject put(String group, String resource, String json) {
        JsonNode object = Json.parse(json.replace('\'', '"'));
        JsonNode metadata = object.path("metadata");
        return put(
                new ResourceKey(
                        new GroupResource(group, resource),
                        metadata.path("namespace").asString(""),
                        metadata.path("name").asString("")),
                metadata.path("uid").asString(""),
                Json.bytes(object),
                labels(metadata.path("labels")));
    }

    private static Map<String, String> labels(JsonNode written) {
        Map<String, String> labels = new TreeMap<>();
        written.properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asString("")));
        return labels;
    }

    public StoredObject put(ResourceKey key, String uid, byte[] json) {
        return put(key, uid, json, Map.of());
    }

    private StoredObject put(ResourceKey key, String uid, byte[] json, Map<String, String> labels) {
        synchronized (lock) {
            StoredObject previous = objects.get(key);
            StoredObject object = new StoredObject(key, uid, new Revision(revision + 1), json, labels, Map.of());
            publish(new StoreEvent(
                    previous == null ? StoreEvent.Type.ADDED : StoreEvent.Type.MODIFIED, object, previous, true));
            return object;
        }
    }

    public void remove(String group, String resource, String namespace, String name) {
        synchronized (lock) {
            StoredObject previous = objects.get(new ResourceKey(new GroupResource(group, resource), namespace, name));
            StoredObject last = new StoredObject(
                    previous.key(),
                    previous.uid(),
                    new Revision(revision + 1),
                    previous.json(),
                    previous.labels(),
                    previous.fields());
            publish(new StoreEvent(StoreEvent.Type.DELETED, last, previous, true));
        }
    }

    private void publish(StoreEvent event) {
        for (MemoryStore store : others) {
            if (store.holding && store != this) {
                store.held.add(event);
            } else {
                store.apply(event);
            }
        }
    }

    private static void apply(StoreEvent event, Map<ResourceKey, StoredObject> state) {
        if (event.type() == StoreEvent.Type.DELETED) {
            state.remove(event.object().key());
        } else {
            state.put(event.object().key(), event.object());
        }
    }

    private void apply(StoreEvent event) {
        apply(event, objects);
        revision = event.revision().value();
        history.add(event);
        List.copyOf(streams).forEach(stream -> stream.offer(event));
    }

    @Override
    public Revision revision() {
        synchronized (lock) {
            return new Revision(revision);
        }
    }

    @Override
    public Optional<StoredObject> get(ResourceKey key) {
        synchronized (lock) {
            return Optional.ofNullable(objects.get(key));
        }
    }

    @Override
    public ListResult list(GroupResource resource, String namespace) {
        synchronized (lock) {
            return new ListResult(revision(), select(objects, resource, namespace));
        }
    }

    private static List<StoredObject> select(
            Map<ResourceKey, StoredObject> all, GroupResource resource, String namespace) {
        return all.values().stream()
                .filter(object -> isIn(object.key(), resource, namespace))
                .toList();
    }

    private static boolean isIn(ResourceKey key, GroupResource resource, String namespace) {
        return key.resource().equals(resource)
                && (namespace.isEmpty() || key.namespace().equals(namespace));
    }

    @Override
    public Optional<ListResult> listAt(GroupResource resource, String namespace, Revision at) {
        synchronized (lock) {
            if (at.isAfter(revision()) || at.value() < oldestListed) {
                return Optional.empty();
            }
            Map<ResourceKey, StoredObject> past = new TreeMap<>();
            history.stream().filter(event -> !event.revision().isAfter(at)).forEach(event -> apply(event, past));
            return Optional.of(new ListResult(at, select(past, resource, namespace)));
        }
    }

    @Override
    public CompletableFuture<WriteOutcome> commit(Write write) {
        beforeCommit.run();
        synchronized (lock) {
            if (closed) {
                return CompletableFuture.failedFuture(
                        new StoreException(StoreException.Reason.UNAVAILABLE, "the store is closed", null));
            }
            if (epoch.isEmpty()) {
                return CompletableFuture.failedFuture(
                        new StoreException(StoreException.Reason.NOT_LEADING, "this store follows", null));
            }
            origins.put(write.key(), write.origin());
            return CompletableFuture.completedFuture(outcome(write));
        }
    }

    private WriteOutcome outcome(Write write) {
        StoredObject current = objects.get(write.key());
        if (write instanceof Write.Create create) {
            return current == null
                    ? committed(write.key(), create.document(), StoreEvent.Type.ADDED, null)
                    : new WriteOutcome.AlreadyExists(current);
        }
        if (current == null) {
            return new WriteOutcome.NotFound();
        }
        if (write instanceof Write.Update update) {
            return current.revision().equals(update.expected())
                    ? committed(write.key(), update.document(), StoreEvent.Type.MODIFIED, current)
                    : new WriteOutcome.Conflict(current);
        }
        Write.Delete delete = (Write.Delete) write;
        return current.revision().equals(delete.expected())
                ? committed(write.key(), delete.lastState(), StoreEvent.Type.DELETED, current)
                : new WriteOutcome.Conflict(current);
    }

    private WriteOutcome committed(
            ResourceKey key, EncodedDocument document, StoreEvent.Type type, StoredObject previous) {
        Revision next = new Revision(revision + 1);
        StoredObject object =
                new StoredObject(key, document.uid(), next, document.at(next), document.labels(), document.fields());
        observers.forEach(observer -> observer.committed(1, Duration.ZERO));
        publish(new StoreEvent(type, object, previous, true));
        return new WriteOutcome.Committed(object);
    }

    @Override
    public WatchStream watch(GroupResource resource, String namespace, Revision after) {
        synchronized (lock) {
            Stream stream = new Stream(resource, namespace);
            history.stream().filter(event -> event.revision().isAfter(after)).forEach(stream::offer);
            streams.add(stream);
            return stream;
        }
    }

    /** Who follows waits for what the leader has; without a leader nobody knows. */
    @Override
    public boolean isInMemory(Revision after) {
        synchronized (lock) {
            return after.value() >= oldestListed;
        }
    }

    @Override
    public void awaitCurrent() {
        Revision newest = others.stream()
                .filter(store -> store.epoch.isPresent())
                .findFirst()
                .orElseThrow(() -> new StoreException(StoreException.Reason.UNAVAILABLE, "nobody leads", null))
                .revision();
        while (newest.isAfter(revision())) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public Optional<MasterAdministration> masters() {
        return masters;
    }

    @Override
    public Optional<Long> epoch() {
        return epoch;
    }

    @Override
    public StoreStats figures() {
        synchronized (lock) {
            Map<GroupResource, Integer> sizes = new TreeMap<>(Comparator.comparing(GroupResource::toString));
            objects.keySet().forEach(key -> sizes.merge(key.resource(), 1, Integer::sum));
            return new StoreStats(0, sizes);
        }
    }

    @Override
    public Optional<DatabaseStatistics> databaseStatistics() {
        return fsyncs;
    }

    @Override
    public void observe(CommitObserver observer) {
        observers.add(observer);
    }

    @Override
    public Optional<String> probe() {
        return fault;
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            List.copyOf(streams).forEach(Stream::close);
        }
    }

    private final class Stream implements WatchStream {
        private final GroupResource resource;
        private final String namespace;
        private final List<StoreEvent> events = new ArrayList<>();
        private State state = State.OPEN;
        private Runnable signal;

        Stream(GroupResource resource, String namespace) {
            this.resource = resource;
            this.namespace = namespace;
        }

        void offer(StoreEvent event) {
            if (isIn(event.object().key(), resource, namespace)) {
                events.add(event);
                wake();
            }
        }

        private void wake() {
            if (signal != null) {
                Runnable once = signal;
                signal = null;
                once.run();
            }
        }

        @Override
        public Batch drain(int max) {
            synchronized (lock) {
                List<StoreEvent> first = events.subList(0, Math.min(max, events.size()));
                List<StoreEvent> drained = List.copyOf(first);
                first.clear();
                Revision upTo = events.isEmpty()
                        ? revision()
                        : drained.get(drained.size() - 1).revision();
                return new Batch(drained, upTo, state);
            }
        }

        @Override
        public void onReady(Runnable given) {
            synchronized (lock) {
                if (events.isEmpty() && state == State.OPEN) {
                    signal = given;
                    return;
                }
            }
            given.run();
        }

        @Override
        public void close() {
            synchronized (lock) {
                streams.remove(this);
                state = State.CLOSED;
                wake();
            }
        }
    }
}
