package org.nakhoda.controllers.garbagecollector;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.MetadataInformer;
import org.nakhoda.client.informer.ObjectMetadata;
import org.nakhoda.client.queue.DelayScheduler;
import org.nakhoda.controllers.discovery.ResourceDiscovery;
import org.nakhoda.controllers.discovery.ServedResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One metadata informer for each resource that can be deleted, as resources come and go. */
final class ResourceInformers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceInformers.class);
    private static final Backoff UNTIL_SYNCED = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    /** They own nothing, nobody owns them, and there are many. */
    private static final Set<String> IGNORED = Set.of("events", "events.events.k8s.io");

    private final ReentrantLock informersLock = new ReentrantLock();
    private final KubernetesClient client;
    private final Executor executor;
    private final BiConsumer<ServedResource, InformerEvent<ObjectMetadata>> changes;
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    private final AtomicBoolean refreshing = new AtomicBoolean();

    @GuardedBy("informersLock")
    private final Map<ServedResource, MetadataInformer> informers = new HashMap<>();

    @GuardedBy("informersLock")
    private Map<String, ServedResource> byKind = Map.of();

    @GuardedBy("informersLock")
    private boolean started;

    @GuardedBy("informersLock")
    private boolean closed;

    ResourceInformers(
            KubernetesClient client,
            Executor executor,
            BiConsumer<ServedResource, InformerEvent<ObjectMetadata>> changes) {
        this.client = client;
        this.executor = executor;
        this.changes = changes;
    }

    /** Starts the first discovery. Idempotent; does not block. */
    void start() {
        informersLock.lock();
        try {
            if (started) {
                return;
            }
            started = true;
        } finally {
            informersLock.unlock();
        }
        executor.execute(() -> refreshUntilSynced(0));
    }

    /** Completes when all resources of the first discovery have been listed, but for those that cannot be. */
    CompletableFuture<Void> synced() {
        return synced;
    }

    private boolean isClosed() {
        informersLock.lock();
        try {
            return closed;
        } finally {
            informersLock.unlock();
        }
    }

    private void refreshUntilSynced(int attempts) {
        if (synced.isDone() || isClosed()) {
            return;
        }
        tryRefresh();
        if (!synced.isDone() && !isClosed()) {
            DelayScheduler.after(UNTIL_SYNCED.delay(attempts), executor, () -> refreshUntilSynced(attempts + 1));
        }
    }

    /** For a timer: does nothing before the first sync, or while the previous call is still waiting for the API server. */
    void refreshIfSynced() {
        if (synced.isDone() && !isClosed() && refreshing.compareAndSet(false, true)) {
            try {
                tryRefresh();
            } finally {
                refreshing.set(false);
            }
        }
    }

    private void tryRefresh() {
        try {
            refresh();
        } catch (KubernetesClientException e) {
            LOG.warn("Garbage collector failed to discover API resources, will retry: {}", e.getMessage());
        }
    }

    /** Discovers the API resources and starts informers for the new ones. */
    void refresh() {
        ResourceDiscovery discovery = ResourceDiscovery.of(client);
        List<ServedResource> wanted = discovery.resources().stream()
                .filter(resource -> resource.allows("list", "watch", "delete"))
                .filter(resource -> !IGNORED.contains(resource.name()))
                .toList();
        List<MetadataInformer> fresh = new ArrayList<>();
        List<MetadataInformer> stale = new ArrayList<>();
        List<CompletableFuture<?>> all = new ArrayList<>();
        informersLock.lock();
        try {
            if (closed) {
                return;
            }
            Map<String, ServedResource> kinds = new HashMap<>();
            discovery
                    .resources()
                    .forEach(resource -> kinds.putIfAbsent(kind(resource.apiVersion(), resource.kind()), resource));
            byKind = kinds;
            for (ServedResource resource : wanted) {
                informers.computeIfAbsent(resource, it -> {
                    MetadataInformer informer = new MetadataInformer(
                            client, it.collectionPath(""), executor, change -> changes.accept(it, change));
                    fresh.add(informer);
                    return informer;
                });
            }
            if (discovery.failures().isEmpty()) {
                Set<ServedResource> gone = new HashSet<>(informers.keySet());
                gone.removeAll(wanted);
                gone.forEach(resource -> stale.add(informers.remove(resource)));
            }
            informers.values().forEach(informer -> all.add(informer.settled().toCompletableFuture()));
        } finally {
            informersLock.unlock();
        }
        fresh.forEach(MetadataInformer::start);
        stale.forEach(MetadataInformer::stop);
        if (!synced.isDone()) {
            CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).thenRun(() -> synced.complete(null));
        }
    }

    /** The resource of a kind, whatever the version in which an owner reference names it. */
    Optional<ServedResource> byKind(String apiVersion, String kind) {
        informersLock.lock();
        try {
            return Optional.ofNullable(byKind.get(kind(apiVersion, kind)));
        } finally {
            informersLock.unlock();
        }
    }

    private static String kind(String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        return (slash < 0 ? "" : apiVersion.substring(0, slash)) + "/" + kind;
    }

    @Override
    public void close() {
        List<MetadataInformer> open;
        informersLock.lock();
        try {
            closed = true;
            open = List.copyOf(informers.values());
            informers.clear();
        } finally {
            informersLock.unlock();
        }
        open.forEach(MetadataInformer::stop);
    }
}
