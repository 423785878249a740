package org.nakhoda.client.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * The cache of one kind, shared by everyone in the process. It lists, watches, resumes, and lists again when it has
 * fallen behind the cluster's history (410), for ever: trouble with the API server only makes it late.
 */
public final class Informer<T extends HasMetadata> implements Lister<T> {
    private static final Logger LOG = LoggerFactory.getLogger(Informer.class);
    private static final String NAMESPACE = "namespace";
    private static final String CONTROLLER = "controller";

    private final Class<T> kind;
    private final Function<byte[], T> reader;
    private final CompressedInformerCache<T> store;
    private final Map<String, CacheIndex<T>> indexes = new ConcurrentHashMap<>();
    private final Map<String, LabelSetIndex<T>> labelIndexes = new ConcurrentHashMap<>();
    private final Reflector reflector;

    /** Keeps the store from changing while an index is added. */
    private final Object writeLock = new Object();

    private final Executor executor;
    private final CompletableFuture<Void> synced = new CompletableFuture<>();

    /** Touched, as the store is written, by the reflector's tasks only. */
    private final List<Consumer<InformerEvent<T>>> handlers = new ArrayList<>();

    /** @param reader makes an object of its JSON */
    Informer(
            Class<T> kind,
            Function<byte[], T> reader,
            KubernetesClient client,
            Reflector.Collection collection,
            Executor executor) {
        this.kind = kind;
        this.reader = reader;
        this.executor = executor;
        this.store = new CompressedInformerCache<>(reader);
        this.reflector = new Reflector(client, collection, executor, new Cache());
        index(NAMESPACE, object -> List.of(ObjectName.of(object).namespace()));
        index(CONTROLLER, Informer::controllerKeys);
    }

    private static List<String> controllerKeys(HasMetadata object) {
        String namespace = ObjectName.of(object).namespace();
        for (OwnerReference owner : object.getMetadata().getOwnerReferences()) {
            if (Boolean.TRUE.equals(owner.getController())) {
                return List.of(controllerKey(namespace, owner.getUid()));
            }
        }
        return List.of(namespace);
    }

    /** Orphans are indexed by their namespace alone. A tenant chooses the uid freely, but not the namespace, which has no slash. */
    private static String controllerKey(String namespace, String ownerUid) {
        return namespace + "/" + ownerUid;
    }

    /**
     * Sets up an index, which is complete when this returns.
     *
     * @param values under which an object is to be found; a function of its state alone
     */
    public void index(String name, Function<T, List<String>> values) {
        CacheIndex<T> index = new CacheIndex<>(values);
        synchronized (writeLock) {
            store.values().forEach(object -> index.change(ObjectName.of(object), null, object));
            indexes.put(name, index);
        }
    }

    /**
     * Sets up an index for {@link #matching}, before the informers start.
     *
     * @param labels a function of the object's state alone; may return null for none
     */
    void indexLabels(String name, Function<T, Map<String, String>> labels) {
        labelIndexes.put(name, new LabelSetIndex<>(labels));
    }

    /**
     * The objects of a namespace whose labels pass a test. Only these are decoded.
     *
     * @param index {@link Informers#BY_LABELS} or {@link Informers#BY_SELECTOR}
     */
    public List<T> matching(String index, String namespace, Predicate<Map<String, String>> test) {
        LabelSetIndex<T> sets = labelIndexes.get(index);
        return sets.names(namespace, test).stream()
                .distinct()
                .map(store::get)
                // it may have changed since the index was asked
                .filter(object -> object != null && test.test(sets.labelsOf(object)))
                .toList();
    }

    void start() {
        reflector.start();
    }

    void stop() {
        reflector.stop();
        synced.completeExceptionally(new CancellationException("the informers are closed"));
    }

    /** Completes when everything that existed at the start is in the cache. */
    public CompletionStage<Void> synced() {
        return synced;
    }

    /**
     * Calls the handler for everything in the cache and then for each change, one at a time, in order, after the cache
     * shows it. Handlers share a thread with the other handlers of the kind: they put keys into queues and return.
     */
    public void onChange(Consumer<InformerEvent<T>> handler) {
        reflector.serially(() -> {
            store.values().forEach(object -> call(handler, new InformerEvent<>(Optional.empty(), Optional.of(object))));
            handlers.add(handler);
        });
    }

    void removeHandler(Consumer<InformerEvent<T>> handler) {
        reflector.serially(() -> handlers.remove(handler));
    }

    /** Completes when the cache is synced, and the handlers that were added so far have been shown all of it. */
    CompletionStage<Void> replayed() {
        CompletableFuture<Void> replayed = new CompletableFuture<>();
        reflector.serially(() -> replayed.completeAsync(() -> null, executor));
        return CompletableFuture.allOf(synced, replayed);
    }

    private void call(Consumer<InformerEvent<T>> handler, InformerEvent<T> change) {
        try {
            handler.accept(change);
        } catch (RuntimeException e) {
            LOG.error("An event handler of {} failed on {}", kind.getSimpleName(), ObjectName.of(change.latest()), e);
        }
    }

    @Override
    public Optional<T> get(ObjectName name) {
        return Optional.ofNullable(store.get(name));
    }

    @Override
    public List<T> all() {
        return store.values().toList();
    }

    @Override
    public Stream<T> stream() {
        return store.values();
    }

    @Override
    public int size() {
        return store.names().size();
    }

    @Override
    public List<T> inNamespace(String namespace) {
        return indexed(NAMESPACE, namespace);
    }

    @Override
    public List<T> controlledBy(String namespace, String ownerUid) {
        return indexed(CONTROLLER, controllerKey(namespace, ownerUid));
    }

    @Override
    public List<T> orphansIn(String namespace) {
        return indexed(CONTROLLER, namespace);
    }

    @Override
    public List<T> indexed(String name, String value) {
        CacheIndex<T> index = indexes.get(name);
        List<T> found = new ArrayList<>();
        for (ObjectName each : index.names(value)) {
            T object = store.get(each);
            // it may have changed since the index was asked
            if (object != null && index.has(object, value)) {
                found.add(object);
            }
        }
        return found;
    }

    /** How many objects an index has under a value, without decoding any. */
    public int count(String index, String value) {
        return indexes.get(index).names(value).size();
    }

    /** What the reflector tells, brought into the store. */
    private final class Cache implements Reflector.Sink {
        /** What a list that has begun has not shown yet. */
        private Set<ObjectName> unseen = new HashSet<>();
        /** What has been said to be unreadable, and has not changed for the better since. */
        private final Set<ObjectName> unreadable = new HashSet<>();

        @Override
        public void listing() {
            unseen = new HashSet<>(store.names());
        }

        @Override
        public String seen(byte[] json) {
            T object;
            try {
                object = reader.apply(json);
            } catch (JacksonException e) {
                return passedOver(json, e);
            }
            ObjectName name = ObjectName.of(object);
            unseen.remove(name);
            unreadable.remove(name);
            T before;
            synchronized (writeLock) {
                before = store.put(name, object, json);
                reindex(name, before, object);
            }
            if (before == null) {
                pass(new InformerEvent<>(Optional.empty(), Optional.of(object)));
            } else if (!before.getMetadata()
                    .getUid()
                    .equals(object.getMetadata().getUid())) {
                pass(new InformerEvent<>(Optional.of(before), Optional.empty()));
                pass(new InformerEvent<>(Optional.empty(), Optional.of(object)));
            } else if (!version(before).equals(version(object))) {
                pass(new InformerEvent<>(Optional.of(before), Optional.of(object)));
            }
            return version(object);
        }

        @Override
        public String gone(byte[] json) {
            ObjectMetadata metadata = ObjectMetadata.of(json);
            T last = null;
            try {
                last = reader.apply(json);
            } catch (JacksonException e) {
                LOG.debug("Failed to decode the last state of {}: {}", metadata.name(), e.getOriginalMessage());
            }
            unreadable.remove(metadata.name());
            forget(metadata.name(), last);
            return metadata.resourceVersion();
        }

        /** One object that nobody can read must not hold up the others; what is known of it stays as it is. */
        private String passedOver(byte[] json, JacksonException fault) {
            ObjectMetadata metadata = ObjectMetadata.of(json);
            unseen.remove(metadata.name());
            if (unreadable.add(metadata.name())) {
                LOG.warn(
                        "Failed to decode {} {}, skipping it until it changes: {}",
                        kind.getSimpleName(),
                        metadata.name(),
                        fault.getOriginalMessage());
            }
            return metadata.resourceVersion();
        }

        @Override
        public void listed() {
            unseen.forEach(name -> forget(name, null));
            unseen = new HashSet<>();
            // on another thread, for whoever waited may take its time
            synced.completeAsync(() -> null, executor);
        }

        /** @param last null if only the cache knows */
        private void forget(ObjectName name, T last) {
            T before;
            synchronized (writeLock) {
                before = store.remove(name);
                if (before != null) {
                    reindex(name, before, null);
                }
            }
            if (before != null) {
                pass(new InformerEvent<>(Optional.of(last == null ? before : last), Optional.empty()));
            }
        }

        private void reindex(ObjectName name, T before, T after) {
            indexes.values().forEach(index -> index.change(name, before, after));
            labelIndexes.values().forEach(index -> index.change(name, before, after));
        }

        private void pass(InformerEvent<T> change) {
            handlers.forEach(handler -> call(handler, change));
        }

        private String version(T object) {
            return object.getMetadata().getResourceVersion();
        }
    }
}
