package org.nakhoda.apiserver.request.flowcontrol;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.background.ResourceWatcher;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;

/**
 * Kubernetes' API priority and fairness. Each request belongs to the first FlowSchema that matches it, and takes a seat of
 * that schema's priority level from the moment it is admitted until its answer is made; a watch, until it has begun. Requests
 * that last for other reasons (exec, logs, proxies) need no seat.
 *
 * <p>What differs from Kubernetes: every request takes one seat, where Kubernetes estimates a list's or a write's cost; a seat
 * is borrowed in the moment that it is needed, by the levels in the order of their schemas' precedence,
 * and returned with the request, where Kubernetes moves limits between levels
 * every ten seconds; the queues of a level are served in turn, one request each, without regard to how long requests take; the
 * scheduler and the controllers of this process are never rejected; an answer that is written piece
 * by piece holds no seat while it is sent.
 */
public final class PriorityAndFairness implements FlowControl, AutoCloseable {
    private static final Duration UPKEEP = Duration.ofMinutes(1);

    private final ClusterStore store;
    private final SeatAllocator seats;
    private final FlowMetrics metrics;
    private final BackgroundLoop reading;
    /** Apart from reading, so that a write that waits does not keep new rules from counting. */
    private final BackgroundLoop keeping;

    private final Object configurationLock = new Object();

    @GuardedBy("configurationLock")
    private final Map<String, FlowSchema> schemas = new HashMap<>();

    @GuardedBy("configurationLock")
    private final Map<String, PriorityLevelSpec> levels = new HashMap<>();

    @GuardedBy("configurationLock")
    private final List<ResourceWatcher> followers;

    private volatile FlowSchemaSet rules;
    private volatile FlowControlConfigController objects;

    /**
     * @param limits how many requests are worked on at a time
     * @param executor for tasks that may wait
     * @param registry for figures of the requests
     */
    public PriorityAndFairness(
            ClusterStore store, Limits limits, Executor executor, MeterRegistry registry, InstantSource clock) {
        this.store = store;
        this.seats = new SeatAllocator(limits.seats(), limits.waiting(), limits.longestWait(), clock);
        this.metrics = new FlowMetrics(registry);
        this.reading = new BackgroundLoop("flow control configuration reload", executor, this::read);
        this.keeping = new BackgroundLoop("flow control configuration update", executor, this::keep);
        this.followers = List.of(
                new ResourceWatcher(store, FlowControlConfigController.SCHEMAS, new Schemas()),
                new ResourceWatcher(store, FlowControlConfigController.LEVELS, new Levels()));
        refresh();
    }

    /**
     * What the server can do at a time.
     *
     * @param seats requests in flight over all priority levels
     * @param waiting requests that wait for a seat on a worker of the API's port
     */
    public record Limits(int seats, int waiting, Duration longestWait) {}

    @Override
    public Flow flow(ApiRequest request, RequestInfo target, UserInfo caller) {
        if (target.longRunning() && !target.watch()) {
            return Flow.UNLIMITED;
        }
        return rules.flow(request, target, caller);
    }

    /** What tells administrators what the levels are doing. */
    public FlowControlDumps dumps() {
        return new FlowControlDumps(seats, metrics);
    }

    /** Makes the default objects and keeps them from then on. Can be called again. */
    public void keepObjects(LoopbackClient api, InstantSource clock, ScheduledExecutorService timer) {
        objects = new FlowControlConfigController(store, api, clock);
        keep();
        reading.tick(timer, UPKEEP);
    }

    private void read() {
        refresh();
        keeping.wake();
    }

    private void keep() {
        FlowControlConfigController kept = objects;
        if (kept != null && store.epoch().isPresent()) {
            kept.reconcile();
        }
    }

    /** Takes over what the store has by now. */
    void refresh() {
        synchronized (configurationLock) {
            followers.forEach(ResourceWatcher::follow);
            followers.forEach(follower -> follower.onReady(reading::wake));
            Map<String, PriorityLevelSpec> specs = new HashMap<>(levels);
            Map<String, FlowSchema> all = new HashMap<>(schemas);
            // without its mandatory objects a server would let everybody in, or nobody
            DefaultFlowObjects.levels().stream()
                    .map(PriorityLevelSpec::of)
                    .filter(level -> DefaultFlowObjects.MANDATORY.contains(level.name()))
                    .forEach(level -> specs.putIfAbsent(level.name(), level));
            DefaultFlowObjects.schemas().stream()
                    .map(FlowSchema::of)
                    .filter(schema -> DefaultFlowObjects.MANDATORY.contains(schema.name()))
                    .forEach(schema -> all.putIfAbsent(schema.name(), schema));
            Map<String, PriorityLevel> divided = seats.divide(byPrecedence(specs, all.values()));
            metrics.levels(divided);
            rules = new FlowSchemaSet(all.values(), specs, divided, seats, metrics);
        }
    }

    /**
     * By the first schema that leads to each level. With the default schemas, spare seats go to heartbeats, then to nodes, then to the
     * controllers and the scheduler, which therefore cannot create work for the nodes faster than these get it done.
     */
    static List<PriorityLevelSpec> byPrecedence(Map<String, PriorityLevelSpec> specs, Collection<FlowSchema> schemas) {
        return Stream.concat(schemas.stream().sorted().map(FlowSchema::level), specs.keySet().stream())
                .distinct()
                .filter(specs::containsKey)
                .map(specs::get)
                .toList();
    }

    @Override
    public void close() {
        reading.close();
        keeping.close();
        synchronized (configurationLock) {
            followers.forEach(ResourceWatcher::close);
        }
    }

    @SuppressWarnings("GuardedBy") // called while refresh runs
    private final class Schemas implements ResourceWatcher.Receiver {
        @Override
        public void present(StoredObject object) {
            schemas.put(object.key().name(), FlowSchema.of(Json.parse(object.json())));
        }

        @Override
        public void gone(ResourceKey key) {
            schemas.remove(key.name());
        }
    }

    @SuppressWarnings("GuardedBy") // called while refresh runs
    private final class Levels implements ResourceWatcher.Receiver {
        @Override
        public void present(StoredObject object) {
            levels.put(object.key().name(), PriorityLevelSpec.of(Json.parse(object.json())));
        }

        @Override
        public void gone(ResourceKey key) {
            levels.remove(key.name());
        }
    }
}
