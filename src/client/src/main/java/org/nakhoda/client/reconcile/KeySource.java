package org.nakhoda.client.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.queue.ObjectName;

/** Where a controller's keys come from. */
public interface KeySource<K> {
    /** Completes when the present state is known. */
    CompletionStage<Void> synced();

    /** The keys of all current objects. Expensive for a source with many objects. */
    Stream<K> all();

    /** The keys of {@link #all}, grouped by the object that they come from, so that a resync can bound how many objects it reads. */
    default Stream<List<K>> byObject() {
        return all().map(List::of);
    }

    /**
     * Passes the sink the keys of all that there is, now or once the present state is known, and then each key that a change
     * concerns. The sink does not block.
     */
    void subscribe(Consumer<K> sink);

    /** The keys of the changed objects themselves. */
    static <T extends HasMetadata> KeySource<ObjectName> of(Informer<T> informer) {
        return of(informer, object -> Stream.of(ObjectName.of(object)));
    }

    /**
     * @param keys what an object concerns; asked for the state before and the state after a change, in which an object
     *     may concern different keys
     */
    static <T extends HasMetadata, K> KeySource<K> of(Informer<T> informer, Function<T, Stream<K>> keys) {
        return new KeySource<>() {
            @Override
            public CompletionStage<Void> synced() {
                return informer.synced();
            }

            @Override
            public Stream<K> all() {
                return informer.stream().flatMap(keys);
            }

            @Override
            public Stream<List<K>> byObject() {
                return informer.stream().map(object -> keys.apply(object).toList());
            }

            @Override
            public void subscribe(Consumer<K> sink) {
                informer.onChange(change -> Stream.concat(change.before().stream(), change.after().stream())
                        .flatMap(keys)
                        .distinct()
                        .forEach(sink));
            }
        };
    }

    /** The keys of objects that appear, go, or get another generation. */
    static <T extends HasMetadata> KeySource<ObjectName> ofSpecChanges(Informer<T> informer) {
        KeySource<ObjectName> all = of(informer);
        return new KeySource<>() {
            @Override
            public CompletionStage<Void> synced() {
                return all.synced();
            }

            @Override
            public Stream<ObjectName> all() {
                return all.all();
            }

            @Override
            public void subscribe(Consumer<ObjectName> sink) {
                informer.onChange(change -> {
                    if (!change.before()
                            .map(KeySource::generation)
                            .equals(change.after().map(KeySource::generation))) {
                        sink.accept(ObjectName.of(change.latest()));
                    }
                });
            }
        };
    }

    private static long generation(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getGeneration(), 0L);
    }

    /** No keys at all, of objects that a reconciler only looks up: it is not to begin before they are known. */
    static <K> KeySource<K> lookedUp(Informer<?> informer) {
        return new KeySource<>() {
            @Override
            public CompletionStage<Void> synced() {
                return informer.synced();
            }

            @Override
            public Stream<K> all() {
                return Stream.empty();
            }

            @Override
            public void subscribe(Consumer<K> sink) {}
        };
    }
}
