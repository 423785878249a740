package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.eviction.EvictionManager;
import org.nakhoda.node.resize.PodResizer;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.shutdown.GracefulNodeShutdown;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loops of all pods. Sources say which pods there are to be; the runtime, probes, pulls and stops wake a loop when
 * something of its pod has changed. A pod's loop never runs twice at a time, and different pods' loops do not wait for each
 * other.
 */
public final class PodWorkers implements EvictionManager.Pods, GracefulNodeShutdown.Pods, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PodWorkers.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(20));
    private static final Backoff ORPHAN_BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(20));
    /** In addition to one for each pod, for pods that are being rejected or removed. */
    private static final int SPARE_WORKERS = 16;

    private static final Duration LONGEST_CLEARING = Duration.ofSeconds(30);

    private final Map<String, PodWorkerState> pods = new ConcurrentHashMap<>();
    private final Set<String> orphans = ConcurrentHashMap.newKeySet();
    private final PodWorkerContext services;
    private final PodSync sync;
    private final PodTeardown teardown;
    private final Executor executor;
    private final ControllerRunner<String> runner;
    private volatile boolean sourcesKnown;

    /** @param maxPods of the node; each may block its loop, for example in a postStart hook that never returns */
    public PodWorkers(PodWorkerContext services, int maxPods, Executor executor) {
        this.services = services;
        this.sync = new PodSync(services);
        this.teardown = new PodTeardown(services);
        this.executor = executor;
        this.runner = ControllerRunner.<String>named("pods", this::turn, executor)
                .workers(maxPods + SPARE_WORKERS)
                .queue(() -> new WorkQueue<>(BACKOFF))
                .build();
    }

    public void start() {
        runner.start();
    }

    /** The pod is to be on this node, as it is here. */
    public void update(Pod pod) {
        String uid = pod.getMetadata().getUid();
        PodWorkerState state = pods.computeIfAbsent(uid, absent -> newState(pod));
        state.update(pod);
        runner.add(uid);
    }

    private PodWorkerState newState(Pod pod) {
        PodWorkerState state = new PodWorkerState(pod, new PodResizer(services.resizes()));
        state.predecessors = CompletableFuture.allOf(pods.values().stream()
                .filter(other -> other.forced && !other.tornDown)
                .map(other -> other.cleared)
                .toArray(CompletableFuture<?>[]::new));
        if (!state.predecessors.isDone()) {
            var unused = state.predecessors
                    .completeOnTimeout(null, LONGEST_CLEARING.toSeconds(), TimeUnit.SECONDS)
                    .thenRun(() -> wake(state.identity.uid()));
        }
        return state;
    }

    /** The pod is not to be on this node any more. */
    public void remove(String uid) {
        PodWorkerState state = pods.get(uid);
        if (state != null) {
            state.remove();
            runner.add(uid);
        }
    }

    /**
     * The pod's object is gone, so its successor may start on the same volumes at any moment. Containers that still run, as after
     * {@code kubectl delete --force}, get no grace period.
     */
    public void removeAtOnce(String uid) {
        PodWorkerState state = pods.get(uid);
        if (state != null) {
            state.forced = true;
            remove(uid);
        }
    }

    @Override
    public CompletableFuture<Void> evict(String uid, String message, Duration longestGrace) {
        return dismiss(uid, new PodStatusInputs.Failure(PodStatusInputs.Failure.EVICTED, message), longestGrace);
    }

    @Override
    public CompletableFuture<Void> terminate(String uid, Duration longestGrace) {
        return dismiss(uid, PodStatusInputs.Failure.SHUTDOWN, longestGrace);
    }

    /** For a pod that was taken, and of which it turns out later that it cannot have what it needs. */
    public void fail(String uid, NodeResourceManager.Rejection why) {
        var unused = dismiss(uid, new PodStatusInputs.Failure(why.reason(), why.message()), Duration.ZERO);
    }

    /** From the loop of the critical pod, which then waits for them; but not for ever, should one of them hang. */
    public void makeRoom(Pod critical, List<Pod> victims) {
        PodStatusInputs.Failure why = new PodStatusInputs.Failure(
                PodStatusInputs.Failure.PREEMPTED, "Preempted in order to admit critical pod");
        CompletableFuture<?>[] ends = victims.stream()
                .map(victim -> dismiss(victim.getMetadata().getUid(), why, PodSpecs.grace(victim))
                        .completeOnTimeout(
                                null,
                                PodSpecs.grace(victim).plus(LONGEST_CLEARING).toSeconds(),
                                TimeUnit.SECONDS))
                .toArray(CompletableFuture<?>[]::new);
        String uid = critical.getMetadata().getUid();
        PodWorkerState state = pods.get(uid);
        state.room = CompletableFuture.allOf(ends);
        var unused = state.room.thenRun(() -> wake(uid));
    }

    private CompletableFuture<Void> dismiss(String uid, PodStatusInputs.Failure why, Duration grace) {
        PodWorkerState state = pods.get(uid);
        if (state == null) {
            return CompletableFuture.completedFuture(null);
        }
        state.dismissal = Optional.of(new PodWorkerState.TerminationRequest(why, grace));
        state.ending.complete(null);
        runner.add(uid);
        return state.cleared.copy();
    }

    /** Something of the pod has changed. */
    public void wake(String uid) {
        if (pods.containsKey(uid)) {
            runner.add(uid);
        }
    }

    /** All sources have said which pods there are: what belongs to none of them can be removed from now on. */
    public void sourcesKnown() {
        sourcesKnown = true;
        services.equipment().keepOnly(pods.keySet());
        new OrphanedPodCleaner(this::removeFormer, executor).removeAll(services.files());
    }

    /** @param found the pods that the runtime has something of, by uid */
    public void compare(Map<String, PodIdentity> found) {
        if (!sourcesKnown) {
            return;
        }
        for (PodIdentity identity : found.values()) {
            if (!pods.containsKey(identity.uid()) && orphans.add(identity.uid())) {
                executor.execute(() -> removeOrphan(identity, new RetryDelays(ORPHAN_BACKOFF)));
            }
        }
    }

    private void removeOrphan(PodIdentity identity, RetryDelays retries) {
        boolean retrying = false;
        try {
            if (!pods.containsKey(identity.uid())) {
                LOG.info("Removing the orphaned pod {}", identity);
                teardown.removeOrphan(identity);
            }
        } catch (CriException | IOException e) {
            Duration delay = retries.next();
            LOG.warn("Failed to remove {}, retrying in {} s: {}", identity, delay.toSeconds(), e.getMessage());
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, executor)
                    .execute(() -> removeOrphan(identity, retries));
            retrying = true;
        } finally {
            if (!retrying) {
                orphans.remove(identity.uid());
            }
        }
    }

    /** One of which the runtime has something is an orphan, and goes that way. */
    private void removeFormer(String uid) throws IOException {
        if (!pods.containsKey(uid) && services.reader().read(uid).isEmpty()) {
            teardown.removeFormer(uid);
        }
    }

    private Result turn(String uid) {
        PodWorkerState state = pods.get(uid);
        if (state == null) {
            return Result.done();
        }
        String sort = state.over || state.ending.isDone() ? "kill" : state.admitted ? "sync" : "create";
        long began = System.nanoTime();
        PodSync.Outcome outcome = sync.sync(state);
        services.activity().ended(OperationMetrics.Kind.POD_TURN, sort, began);
        if (outcome instanceof PodSync.Outcome.Requeue again) {
            Duration delay = again.delay();
            return Result.after(delay.isNegative() || delay.isZero() ? Duration.ofMillis(1) : delay);
        }
        if (state.removed() || !state.deleting()) {
            pods.remove(uid);
            services.statuses().forget(uid);
            LOG.info("Removed pod {}", state.identity);
        }
        // else its object is about to disappear, and the source will say so
        return Result.done();
    }

    /** The pods as they are wanted, whatever state they are in. */
    public Collection<Pod> all() {
        return pods.values().stream().map(PodWorkerState::pod).toList();
    }

    /** Those that use the node's resources. One that is torn down does not: its successor may come before the news that it is deleted. */
    @Override
    public List<Pod> active() {
        List<Pod> active = new ArrayList<>();
        pods.values().stream()
                .filter(state -> state.admitted && !state.over && !state.tornDown)
                .forEach(state -> active.add(services.resizes().allocations().granted(state.pod())));
        return active;
    }

    public Optional<Pod> find(String namespace, String name) {
        return all().stream()
                .filter(pod -> pod.getMetadata().getNamespace().equals(namespace)
                        && pod.getMetadata().getName().equals(name))
                // the one that is not going yet, if one goes and one comes
                .min((a, b) -> Boolean.compare(
                        a.getMetadata().getDeletionTimestamp() != null,
                        b.getMetadata().getDeletionTimestamp() != null));
    }

    @Override
    public void close() {
        runner.stop();
    }
}
