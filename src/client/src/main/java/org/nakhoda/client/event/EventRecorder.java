package org.nakhoda.client.event;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.write.ObjectWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes core/v1 Events in the background, one at a time and in order. {@link EventCorrelator} counts,
 * combines and limits them. Events are for people: when too many wait, new ones are dropped, and a failure to write one
 * fails nothing else.
 */
public final class EventRecorder {
    /** What an event means to its reader. */
    public enum Type {
        NORMAL("Normal"),
        WARNING("Warning");

        private final String text;

        Type(String text) {
            this.text = text;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);

    /** The scheduler places a thousand pods a second, each of which is to get its event afterwards. */
    private static final int MOST_WAITING = 20_000;

    private record Entry(ObjectReference regarding, EventCorrelator.Occurrence occurrence, Instant at) {
        String reason() {
            return occurrence.key().topic().reason();
        }
    }

    private final ReentrantLock waitingLock = new ReentrantLock();
    private final KubernetesClient client;
    private final String component;
    private final String host;
    private final Executor executor;
    private final InstantSource clock;

    @GuardedBy("waitingLock")
    private final Queue<Entry> waiting = new ArrayDeque<>();

    @GuardedBy("waitingLock")
    private boolean writing;

    @GuardedBy("waitingLock")
    private final EventCorrelator correlator = new EventCorrelator();

    /** The Event objects. Touched by the one writing task only. */
    private final Map<EventCorrelator.Key, ObjectName> written = EventCorrelator.leastRecentlyUsed();

    /**
     * @param component who reports, such as {@code deployment-controller}
     * @param host where it runs; empty if that says nothing
     */
    public EventRecorder(
            KubernetesClient client, String component, String host, Executor executor, InstantSource clock) {
        this.client = client;
        this.component = component;
        this.host = host;
        this.executor = executor;
        this.clock = clock;
    }

    public void normal(HasMetadata regarding, String reason, String message) {
        record(reference(regarding), Type.NORMAL, reason, message);
    }

    public void warning(HasMetadata regarding, String reason, String message) {
        record(reference(regarding), Type.WARNING, reason, message);
    }

    /** A reference to an object as events carry it. */
    public static ObjectReference reference(HasMetadata object) {
        return new ObjectReferenceBuilder()
                .withApiVersion(object.getApiVersion())
                .withKind(object.getKind())
                .withNamespace(object.getMetadata().getNamespace())
                .withName(object.getMetadata().getName())
                .withUid(object.getMetadata().getUid())
                .withResourceVersion(object.getMetadata().getResourceVersion())
                .build();
    }

    /**
     * @param regarding may name a part of the object in its field path, such as {@code spec.containers{web}}
     * @param reason one CamelCase word that stays the same for what is the same
     * @param message for people, at most 1024 characters of it
     */
    public void record(ObjectReference regarding, Type type, String reason, String message) {
        String shortened = message.length() > 1024 ? message.substring(0, 1021) + "..." : message;
        waitingLock.lock();
        try {
            if (waiting.size() >= MOST_WAITING) {
                LOG.debug("Dropped event {} of {}: the queue is full", reason, regarding.getName());
                return;
            }
            Instant now = clock.instant();
            Optional<EventCorrelator.Occurrence> occurrence =
                    correlator.observe(regarding, type, reason, shortened, now);
            if (occurrence.isEmpty()) {
                return;
            }
            waiting.add(new Entry(regarding, occurrence.get(), now));
            if (writing) {
                return;
            }
            writing = true;
        } finally {
            waitingLock.unlock();
        }
        try {
            executor.execute(this::writeAll);
        } catch (RejectedExecutionException e) {
            LOG.debug("Dropped event {} of {}: shutting down", reason, regarding.getName());
        }
    }

    private void writeAll() {
        for (Entry entry = next(); entry != null; entry = next()) {
            try {
                write(entry);
            } catch (RuntimeException e) {
                LOG.debug(
                        "Failed to write event {} of {}: {}", entry.reason(), entry.regarding.getName(), e.toString());
            }
        }
    }

    private Entry next() {
        waitingLock.lock();
        try {
            Entry entry = waiting.poll();
            if (entry == null) {
                writing = false;
            }
            return entry;
        } finally {
            waitingLock.unlock();
        }
    }

    private void write(Entry entry) {
        ObjectName before = written.get(entry.occurrence.key());
        if (before == null || !countUp(before, entry)) {
            Event event = event(entry);
            new ObjectWriter(client).create(event);
            written.put(entry.occurrence.key(), ObjectName.of(event));
        }
    }

    /** False if the event is gone (they expire). */
    private boolean countUp(ObjectName before, Entry entry) {
        String patch = Json.object()
                .put("count", entry.occurrence.count())
                .put("message", entry.occurrence.message())
                .put("lastTimestamp", Timestamps.time(entry.at))
                .toString();
        try {
            // Given only a name, the client would read the Event first, which RBAC does not allow to components.
            Event target = new EventBuilder()
                    .withNewMetadata()
                    .withNamespace(before.namespace())
                    .withName(before.name())
                    .endMetadata()
                    .build();
            Event patched = client.resource(target).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            return patched != null;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    private Event event(Entry entry) {
        // cluster-scoped objects have their events in the namespace default, as Kubernetes has it
        String namespace = entry.regarding.getNamespace() == null ? "default" : entry.regarding.getNamespace();
        String time = Timestamps.time(entry.at);
        long nanos = entry.at.getEpochSecond() * 1_000_000_000L + entry.at.getNano();
        return new EventBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(entry.regarding.getName() + "." + Long.toHexString(nanos))
                .endMetadata()
                .withInvolvedObject(entry.regarding)
                .withType(entry.occurrence.key().topic().type().text)
                .withReason(entry.reason())
                .withMessage(entry.occurrence.message())
                .withFirstTimestamp(time)
                .withLastTimestamp(time)
                .withCount(entry.occurrence.count())
                .withNewSource()
                .withComponent(component)
                .withHost(host.isEmpty() ? null : host)
                .endSource()
                .withReportingComponent(component)
                .withReportingInstance(host)
                .build();
    }
}
