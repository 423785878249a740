package org.nakhoda.client.event;

import io.fabric8.kubernetes.api.model.ObjectReference;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Counts, combines and rate-limits Events, with the limits of client-go's correlator. One thing differs: the rate limit is for each
 * reason, so that a frequent warning cannot suppress the first one of another kind. Not thread-safe.
 */
final class EventCorrelator {
    private static final int CACHE_SIZE = 4096;

    /** From this many different messages on, the Events of a reason are combined, until there has been none for the window. */
    private static final int DISTINCT_MESSAGES = 10;

    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final String COMBINED = "(combined from similar events): ";

    private static final int BURST = 25;
    private static final Duration REFILL = Duration.ofMinutes(5);

    /** One object's Events of one type and reason. */
    record Topic(String kind, String namespace, String name, String uid, EventRecorder.Type type, String reason) {}

    /** Occurrences with the same key are one Event object. A combined one has an empty field path and message. */
    record Key(Topic topic, String fieldPath, String message) {}

    /** @param count of all occurrences so far, including suppressed ones */
    record Occurrence(Key key, String message, int count) {}

    private static final class History {
        final Set<String> messages = new HashSet<>();
        Instant last = Instant.EPOCH;

        /** When the token bucket will be full again. */
        Instant refilledAt = Instant.EPOCH;
    }

    private final Map<Topic, History> histories = leastRecentlyUsed();
    private final Map<Key, Integer> counts = leastRecentlyUsed();

    static <K, V> Map<K, V> leastRecentlyUsed() {
        return new LinkedHashMap<>(64, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > CACHE_SIZE;
            }
        };
    }

    /** @return empty if it is only counted, and not to be written */
    Optional<Occurrence> observe(
            ObjectReference regarding, EventRecorder.Type type, String reason, String message, Instant now) {
        Topic topic = new Topic(
                regarding.getKind(), regarding.getNamespace(), regarding.getName(), regarding.getUid(), type, reason);
        History history = histories.computeIfAbsent(topic, unknown -> new History());
        boolean combined = isCombined(history, message, now);
        Key key = combined
                ? new Key(topic, "", "")
                : new Key(topic, Objects.requireNonNullElse(regarding.getFieldPath(), ""), message);
        int count = counts.merge(key, 1, Integer::sum);
        return takeToken(history, now)
                ? Optional.of(new Occurrence(key, combined ? COMBINED + message : message, count))
                : Optional.empty();
    }

    private static boolean isCombined(History history, String message, Instant now) {
        if (now.isAfter(history.last.plus(WINDOW))) {
            history.messages.clear();
        }
        history.last = now;
        if (history.messages.size() < DISTINCT_MESSAGES - 1) {
            history.messages.add(message);
        }
        return !history.messages.contains(message);
    }

    private static boolean takeToken(History history, Instant now) {
        Instant refilledAt = (history.refilledAt.isAfter(now) ? history.refilledAt : now).plus(REFILL);
        if (refilledAt.isAfter(now.plus(REFILL.multipliedBy(BURST)))) {
            return false;
        }
        history.refilledAt = refilledAt;
        return true;
    }
}
