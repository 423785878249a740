package org.nakhoda.client.informer;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.nakhoda.client.queue.ObjectName;

/**
 * Follows all objects of one resource and keeps of each only what is made of it: for those who need little of many objects,
 * which an {@link Informer} would hold whole.
 */
public final class ProjectingInformer<T> {
    private final Reflector reflector;
    private final Function<byte[], Optional<T>> extract;
    private final Runnable changed;
    private final Map<ObjectName, T> extracts = new ConcurrentHashMap<>();
    private volatile boolean synced;

    /**
     * @param path of the resource's collection in all namespaces
     * @param extract makes of an object's JSON what is kept; empty for an object that is of no interest
     * @param changed is called when everything that existed at the start is known, and for each later change of what is kept;
     *     does not block
     */
    public ProjectingInformer(
            KubernetesClient client,
            String path,
            Executor executor,
            Function<byte[], Optional<T>> extract,
            Runnable changed) {
        this(client, path, "", executor, extract, changed);
    }

    /** Follows only the objects that match a field selector. */
    public ProjectingInformer(
            KubernetesClient client,
            String path,
            String fieldSelector,
            Executor executor,
            Function<byte[], Optional<T>> extract,
            Runnable changed) {
        this.extract = extract;
        this.changed = changed;
        this.reflector =
                new Reflector(client, Reflector.Collection.whole(path, fieldSelector), executor, new Extracts());
    }

    public void start() {
        reflector.start();
    }

    /** Ends for good; what is on its way may still arrive. */
    public void stop() {
        reflector.stop();
    }

    /** Whether everything that existed at the start is known. */
    public boolean isSynced() {
        return synced;
    }

    /** What is kept of one object. */
    public Optional<T> get(ObjectName name) {
        return Optional.ofNullable(extracts.get(name));
    }

    /** What is kept now; goes with the changes. */
    public Collection<T> all() {
        return extracts.values();
    }

    private final class Extracts implements Reflector.Sink {
        /** What a list that has begun has not shown yet. */
        private Set<ObjectName> unseen = new HashSet<>();

        @Override
        public void listing() {
            unseen = new HashSet<>(extracts.keySet());
        }

        @Override
        public String seen(byte[] json) {
            ObjectMetadata metadata = ObjectMetadata.of(json);
            unseen.remove(metadata.name());
            keep(metadata.name(), extract.apply(json));
            return metadata.resourceVersion();
        }

        @Override
        public String gone(byte[] json) {
            ObjectMetadata metadata = ObjectMetadata.of(json);
            keep(metadata.name(), Optional.empty());
            return metadata.resourceVersion();
        }

        @Override
        public void listed() {
            unseen.forEach(name -> keep(name, Optional.empty()));
            unseen = new HashSet<>();
            if (!synced) {
                synced = true;
                changed.run();
            }
        }

        private void keep(ObjectName name, Optional<T> now) {
            T before = now.isPresent() ? extracts.put(name, now.get()) : extracts.remove(name);
            if (synced && !Objects.equals(before, now.orElse(null))) {
                changed.run();
            }
        }
    }
}
