package org.nakhoda.client.informer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.builtin.NetworkExcerpts;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.client.write.ObjectPath;

/**
 * The informers of a process: one per kind and selection, whoever asks for it. Those that are asked for before
 * {@link #start} are started by it, later ones at once.
 */
public final class Informers implements AutoCloseable {
    /** On the informer of pods: by {@code spec.nodeName}, empty while a pod is not bound. */
    public static final String BY_NODE = "node";

    /** On the informer of pods, for {@link Informer#matching}: by their labels. */
    public static final String BY_LABELS = "labels";

    /** On the informer of Services, for {@link Informer#matching}: by {@code spec.selector}. */
    public static final String BY_SELECTOR = "selector";

    /** The kinds that are numerous, and that both the scheduler and the controllers read. */
    private static final Set<Class<?>> SHARED = Set.of(Pod.class, Node.class, Service.class, ReplicaSet.class);

    private record Selection(Class<?> kind, Map<String, String> fields) {}

    private final ReentrantLock informersLock = new ReentrantLock();
    private final KubernetesClient client;
    private final Executor executor;
    private final Optional<Informers> shared;
    private final String query;

    /** Those of {@link #shared} that were asked for here. */
    private final Set<Informer<?>> borrowed = ConcurrentHashMap.newKeySet();

    private final Queue<Runnable> unsubscriptions = new ConcurrentLinkedQueue<>();

    @GuardedBy("informersLock")
    private final Map<Selection, Informer<?>> informers = new LinkedHashMap<>();

    @GuardedBy("informersLock")
    private boolean started;

    @GuardedBy("informersLock")
    private boolean closed;

    /**
     * @param client stays the caller's, who closes it after this
     * @param executor reads what comes and calls the handlers; must not be bounded
     */
    public Informers(KubernetesClient client, Executor executor) {
        this(client, executor, Optional.empty());
    }

    /** @param shared the informers that other components of the process use too; they are not closed with these */
    public Informers(KubernetesClient client, Executor executor, Optional<Informers> shared) {
        this(client, executor, shared, "");
    }

    private Informers(KubernetesClient client, Executor executor, Optional<Informers> shared, String query) {
        this.client = client;
        this.executor = executor;
        this.shared = shared;
        this.query = query;
    }

    /** Informers whose {@link #of} shows Nodes, Services and EndpointSlices as {@link NetworkExcerpts}. Selected objects are whole. */
    public static Informers forNode(KubernetesClient client, Executor executor) {
        return new Informers(client, executor, Optional.empty(), "&" + NetworkExcerpts.QUERY);
    }

    /** The informer of all objects of a kind. */
    public <T extends HasMetadata> Informer<T> of(Class<T> kind) {
        if (shared.isEmpty() || !SHARED.contains(kind)) {
            return selected(kind, Map.of());
        }
        Informer<T> informer = shared.get().of(kind);
        borrowed.add(informer);
        return informer;
    }

    /** As {@link Informer#onChange}, until these informers are closed. For a component that may end before a shared informer does. */
    public <T extends HasMetadata> void onChange(Class<T> kind, Consumer<InformerEvent<T>> handler) {
        Informer<T> informer = of(kind);
        informer.onChange(handler);
        unsubscriptions.add(() -> informer.removeHandler(handler));
    }

    /**
     * The informer of the objects of a kind that match a field selector, such as {@code spec.nodeName}.
     */
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> Informer<T> selected(Class<T> kind, Map<String, String> fields) {
        informersLock.lock();
        try {
            if (closed) {
                throw new IllegalStateException("the informers are closed");
            }
            Selection selection = new Selection(kind, Map.copyOf(fields));
            Informer<T> informer = (Informer<T>) informers.get(selection);
            if (informer == null) {
                informer = create(kind, fields);
                informers.put(selection, informer);
                if (started) {
                    informer.start();
                }
            }
            return informer;
        } finally {
            informersLock.unlock();
        }
    }

    private <T extends HasMetadata> Informer<T> create(Class<T> kind, Map<String, String> fields) {
        String path = ObjectPath.collection(HasMetadata.getApiVersion(kind), HasMetadata.getPlural(kind), "");
        String selector = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining(","));
        Informer<T> informer = new Informer<>(
                kind,
                ClientSerialization.reader(kind),
                client,
                selector.isEmpty() ? Reflector.Collection.all(path, query) : Reflector.Collection.whole(path, selector),
                executor);
        if (kind == Service.class) {
            informer.indexLabels(BY_SELECTOR, object -> {
                ServiceSpec spec = ((Service) object).getSpec();
                return spec == null ? null : spec.getSelector();
            });
        }
        if (kind == Pod.class) {
            informer.indexLabels(BY_LABELS, pod -> pod.getMetadata().getLabels());
            informer.index(BY_NODE, pod -> {
                String node = ((Pod) pod).getSpec().getNodeName();
                return List.of(node == null ? "" : node);
            });
        }
        return informer;
    }

    /** Starts all informers. May be repeated. */
    public void start() {
        informersLock.lock();
        try {
            if (!started && !closed) {
                started = true;
                informers.values().forEach(Informer::start);
                shared.ifPresent(Informers::start);
            }
        } finally {
            informersLock.unlock();
        }
    }

    /** Completes when every informer that has been asked for so far is synced. */
    public CompletionStage<Void> synced() {
        informersLock.lock();
        try {
            return CompletableFuture.allOf(Stream.concat(
                            informers.values().stream().map(Informer::synced),
                            borrowed.stream().map(Informer::replayed))
                    .map(CompletionStage::toCompletableFuture)
                    .toArray(CompletableFuture[]::new));
        } finally {
            informersLock.unlock();
        }
    }

    @Override
    public void close() {
        informersLock.lock();
        try {
            closed = true;
            informers.values().forEach(Informer::stop);
            unsubscriptions.forEach(Runnable::run);
            unsubscriptions.clear();
        } finally {
            informersLock.unlock();
        }
    }
}
