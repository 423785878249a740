package org.nakhoda.apiserver.ha.masters;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MasterAdministration.Happening;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes what happens among the masters as events, where this one leads. What led to its leadership happened a moment before: the
 * newest happenings wait for that long. Several masters may see the same; within a minute it is one event. A write that
 * fails is retried for as long, because these events often come while the database is failing.
 */
public final class MasterEventRecorder {
    private static final Duration KEPT = Duration.ofSeconds(30);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));
    private static final int MOST = 100;
    private static final String NAMESPACE = "default";

    private final ClusterStore store;
    private final LoopbackClient api;
    private final InstantSource clock;
    private final BackgroundLoop loop;
    private final ScheduledExecutorService timer;
    private final Object waitingLock = new Object();

    @GuardedBy("waitingLock")
    private final Deque<Seen> waiting = new ArrayDeque<>();

    /** Used by the loop only. */
    private int failures;

    private record Seen(Happening happening, Instant when) {}

    /** @param executor for tasks that may wait */
    public MasterEventRecorder(
            ClusterStore store,
            LoopbackClient api,
            InstantSource clock,
            Executor executor,
            ScheduledExecutorService timer) {
        this.timer = timer;
        this.store = store;
        this.api = api;
        this.clock = clock;
        this.loop = new BackgroundLoop("master event recording", executor, this::write);
    }

    /** Listens from now on; once. */
    public void listen() {
        store.masters().ifPresent(masters -> masters.observe(this::happened));
    }

    /** This master leads, and what has just happened can be written. */
    public void begin() {
        loop.wake();
    }

    void happened(Happening happening) {
        synchronized (waitingLock) {
            waiting.add(new Seen(happening, clock.instant()));
            while (waiting.size() > MOST) {
                waiting.remove();
            }
        }
        loop.wake();
    }

    private void write() {
        if (store.epoch().isEmpty()) {
            return;
        }
        List<Seen> due;
        synchronized (waitingLock) {
            Instant oldest = clock.instant().minus(KEPT);
            due = new ArrayList<>(waiting);
            due.removeIf(seen -> seen.when.isBefore(oldest));
            waiting.clear();
        }
        due.removeIf(seen -> written(event(seen)));
        if (due.isEmpty()) {
            failures = 0;
            return;
        }
        synchronized (waitingLock) {
            waiting.addAll(due);
        }
        try {
            var unused = timer.schedule(loop::wake, BACKOFF.delay(failures++).toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException stopping) {
            // the log has the same messages
        }
    }

    private boolean written(ObjectNode event) {
        ResourceKey key = new ResourceKey(
                GroupResource.core("events"),
                NAMESPACE,
                event.at("/metadata/name").asString());
        return store.get(key).isPresent() || api.create(List.of("api", "v1", "namespaces", NAMESPACE, "events"), event);
    }

    private ObjectNode event(Seen seen) {
        Happening happening = seen.happening;
        String time = seen.when.truncatedTo(ChronoUnit.SECONDS).toString();
        String name = Integer.toHexString(
                (happening.reason() + happening.message() + seen.when.getEpochSecond() / 60).hashCode());
        ObjectNode event = Json.object().put("apiVersion", "v1").put("kind", "Event");
        event.putObject("metadata").put("namespace", NAMESPACE).put("name", happening.member() + "." + name);
        event.putObject("involvedObject")
                .put("apiVersion", MasterKind.GROUP + "/v1")
                .put("kind", "Master")
                .put("name", happening.member());
        event.put("type", happening.warning() ? "Warning" : "Normal")
                .put("reason", happening.reason())
                .put("message", happening.message())
                .put("firstTimestamp", time)
                .put("lastTimestamp", time)
                .put("count", 1);
        event.putObject("source")
                .put("component", "nakhoda")
                .put(
                        "host",
                        store.masters()
                                .map(MasterAdministration::self)
                                .map(self -> self.name())
                                .orElse(""));
        return event;
    }
}
