package org.nakhoda.db.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.StoreEvent;

/** The live watchers by what they watch, so that a change costs only those whom it concerns. Not thread-safe. */
final class WatcherIndex {
    private record Topic(GroupResource resource, String namespace) {}

    /** The watchers of one topic. */
    private static final class Watchers {
        final Set<WatchSubscription> unfiltered = new LinkedHashSet<>();

        /** By field and value. A kind has few selectable fields. */
        final Map<String, Map<String, Set<WatchSubscription>>> byField = new HashMap<>();

        void forEach(Consumer<WatchSubscription> consumer) {
            unfiltered.forEach(consumer);
            byField.values().forEach(byValue -> byValue.values().forEach(set -> set.forEach(consumer)));
        }

        void forEachOf(StoreEvent event, Consumer<WatchSubscription> consumer) {
            if (event.previous() == null && event.type() != StoreEvent.Type.ADDED) {
                // the object may have had any value before
                forEach(consumer);
                return;
            }
            unfiltered.forEach(consumer);
            byField.forEach((field, byValue) -> {
                String now = FieldValue.of(field, event.object()).value();
                String before = event.previous() == null
                        ? now
                        : FieldValue.of(field, event.previous()).value();
                byValue.getOrDefault(now, Set.of()).forEach(consumer);
                if (!before.equals(now)) {
                    byValue.getOrDefault(before, Set.of()).forEach(consumer);
                }
            });
        }
    }

    private final Map<Topic, Watchers> byTopic = new HashMap<>();

    void add(WatchSubscription subscription) {
        Watchers watchers = byTopic.computeIfAbsent(topic(subscription), topic -> new Watchers());
        subscription
                .wanted()
                .map(wanted -> watchers.byField
                        .computeIfAbsent(wanted.field(), field -> new HashMap<>())
                        .computeIfAbsent(wanted.value(), value -> new LinkedHashSet<>()))
                .orElse(watchers.unfiltered)
                .add(subscription);
    }

    void remove(WatchSubscription subscription) {
        byTopic.computeIfPresent(topic(subscription), (topic, watchers) -> {
            watchers.unfiltered.remove(subscription);
            subscription
                    .wanted()
                    .ifPresent(wanted -> watchers.byField.computeIfPresent(wanted.field(), (field, byValue) -> {
                        byValue.computeIfPresent(wanted.value(), (value, set) -> {
                            set.remove(subscription);
                            return set.isEmpty() ? null : set;
                        });
                        return byValue.isEmpty() ? null : byValue;
                    }));
            return watchers.unfiltered.isEmpty() && watchers.byField.isEmpty() ? null : watchers;
        });
    }

    void forEachOf(StoreEvent event, Consumer<WatchSubscription> consumer) {
        GroupResource resource = event.object().key().resource();
        forEachOf(new Topic(resource, ""), event, consumer);
        String namespace = event.object().key().namespace();
        if (!namespace.isEmpty()) {
            forEachOf(new Topic(resource, namespace), event, consumer);
        }
    }

    private void forEachOf(Topic topic, StoreEvent event, Consumer<WatchSubscription> consumer) {
        Watchers watchers = byTopic.get(topic);
        if (watchers != null) {
            watchers.forEachOf(event, consumer);
        }
    }

    List<WatchSubscription> all() {
        List<WatchSubscription> all = new ArrayList<>();
        byTopic.values().forEach(watchers -> watchers.forEach(all::add));
        return all;
    }

    private static Topic topic(WatchSubscription subscription) {
        return new Topic(subscription.resource(), subscription.namespace());
    }
}
