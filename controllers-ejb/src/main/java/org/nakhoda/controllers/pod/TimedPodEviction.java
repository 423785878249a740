package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UidPreconditionDelete;

/**
 * Removes pods whose time is over, and tells them of it, or of a reprieve. That time begins when a pod is first seen where it
 * may not stay for ever; after a change of leadership it begins anew.
 */
public final class TimedPodEviction {
    /** What pods are told. */
    public record Messages(String event, String disruption, String message) {}

    private record PendingEviction(String uid, Instant since) {}

    private final Map<ObjectName, PendingEviction> waiting = new ConcurrentHashMap<>();
    private final Messages words;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final InstantSource clock;

    public TimedPodEviction(Messages words, KubernetesClient client, EventRecorder events, InstantSource clock) {
        this.words = words;
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    /** The pod is gone, or on its way. */
    public void forget(ObjectName pod) {
        waiting.remove(pod);
    }

    /** Nothing drives the pod away, or not any longer. */
    public Result spare(Pod pod) {
        ObjectName key = ObjectName.of(pod);
        if (waiting.remove(key) != null) {
            events.normal(pod, words.event, "Cancelling deletion of Pod " + key);
        }
        return Result.done();
    }

    /**
     * Removes the pod if it is time.
     *
     * @param end when it has to go, if it was first seen in danger at the given time
     */
    public Result evict(Pod pod, UnaryOperator<Instant> end) {
        ObjectName key = ObjectName.of(pod);
        Instant now = clock.instant();
        String uid = pod.getMetadata().getUid();
        PendingEviction wait = Optional.ofNullable(waiting.get(key))
                .filter(before -> before.uid.equals(uid))
                .orElseGet(() -> new PendingEviction(uid, now));
        waiting.put(key, wait);
        Instant time = end.apply(wait.since);
        if (time.isAfter(now)) {
            return Result.after(Duration.between(now, time));
        }
        events.normal(pod, words.event, "Marking for deletion Pod " + key);
        DisruptionCondition.mark(pod, DisruptionCondition.condition(words.disruption, words.message, now), client);
        UidPreconditionDelete.plain().of(pod, client);
        return Result.done();
    }
}
