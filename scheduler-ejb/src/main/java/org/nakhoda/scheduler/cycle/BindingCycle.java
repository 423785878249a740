package org.nakhoda.scheduler.cycle;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.ClusterEvent.PodChanged;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.queue.SchedulingQueue;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.SchedulerCache;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The binding cycle: from a decision to a pod that has its node, or is back in the queue. */
final class BindingCycle {
    private static final Logger LOG = LoggerFactory.getLogger(BindingCycle.class);

    private final SchedulerCache cache;
    private final SchedulingQueue queue;
    private final SchedulingReporter reporter;
    private final Executor writes;
    private final SchedulerMetrics metrics;

    BindingCycle(
            SchedulerCache cache,
            SchedulingQueue queue,
            SchedulingReporter reporter,
            Executor writes,
            SchedulerMetrics metrics) {
        this.metrics = metrics;
        this.cache = cache;
        this.queue = queue;
        this.reporter = reporter;
        this.writes = writes;
    }

    /**
     * Returns when the next decision counts the pod.
     *
     * @param began when the attempt began, by {@link System#nanoTime}
     */
    void begin(PodInfo pod, SchedulingDecision.Placed placed, List<BindingPlugin> plugins, long began) {
        // in this order: a deletion that the queue does not know of yet will find the pod in the cache
        cache.assume(pod, placed.node());
        Binding binding = new Binding(pod, placed, plugins, began);
        if (!queue.placed(pod)) {
            cache.forget(pod.uid());
        } else if (binding.survives(binding::reserve)) {
            queue.wake(new PodChanged(ClusterEvent.Kind.POD_PLACED, List.of(pod)));
            writes.execute(() -> binding.survives(binding::prepare));
        }
    }

    private final class Binding {
        private final PodInfo pod;
        private final SchedulingDecision.Placed placed;
        private final List<BindingPlugin> plugins;
        private final long began;
        /** The extension point that is running, and since when. */
        private volatile String point = "Reserve";

        private volatile long pointBegan = System.nanoTime();

        /** Read before the binding, which removes the pod from the queue. */
        private final Optional<SchedulingQueue.Attempts> attempts;

        Binding(PodInfo pod, SchedulingDecision.Placed placed, List<BindingPlugin> plugins, long began) {
            this.began = began;
            this.attempts = queue.attempts(pod.uid());
            this.pod = pod;
            this.placed = placed;
            this.plugins = plugins;
        }

        void reserve() {
            plugins.forEach(plugin -> plugin.reserve(pod, placed.on()));
            metrics.extensionPoints(pod).record(point, "Success", pointBegan);
        }

        private void enter(String next) {
            point = next;
            pointBegan = System.nanoTime();
        }

        void prepare() {
            enter("PreBind");
            CompletableFuture<Void> ready = BindingPlugin.all(plugins.stream()
                    .map(plugin -> plugin.preBind(pod, placed.node()).toCompletableFuture())
                    .toList());
            if (ready.isDone()) {
                finish(ready);
            } else {
                reporter.preparing(pod, placed.node());
                ready.whenCompleteAsync((done, fault) -> survives(() -> finish(ready)), writes);
            }
        }

        /** The pod leaves the queue when the watch shows it bound: an older state of it may come before that. */
        private void finish(CompletableFuture<Void> ready) {
            ready.join();
            metrics.extensionPoints(pod).record(point, "Success", pointBegan);
            enter("Bind");
            if (plugins.stream().noneMatch(plugin -> plugin.bind(pod, placed.node()))) {
                throw new IllegalStateException("the pod's profile has no bind plugin");
            }
            metrics.extensionPoints(pod).record(point, "Success", pointBegan);
            plugins.forEach(plugin -> plugin.release(pod));
            LOG.debug("Bound pod {} to node {}", pod, placed.node());
            metrics.attempted(pod, SchedulerMetrics.Result.SCHEDULED, began);
            attempts.ifPresent(metrics::bound);
            reporter.scheduled(pod, placed);
        }

        boolean survives(Runnable step) {
            try {
                step.run();
                return true;
            } catch (RuntimeException e) {
                giveUp(e instanceof CompletionException ? e.getCause() : e);
                return false;
            }
        }

        private void giveUp(Throwable fault) {
            metrics.extensionPoints(pod).record(point, "Error", pointBegan);
            metrics.attempted(pod, SchedulerMetrics.Result.ERROR, began);
            plugins.forEach(plugin -> plugin.release(pod));
            cache.forget(pod.uid());
            queue.retry(pod);
            queue.wake(PodChanged.freed(pod));
            String why =
                    "binding to " + placed.node() + " failed: " + Objects.requireNonNullElse(fault.getMessage(), fault);
            if (fault instanceof KubernetesClientException api && api.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                LOG.debug("Failed to bind pod {}: {}", pod, why);
            } else {
                LOG.warn("Failed to bind pod {}: {}", pod, why);
                reporter.failed(pod, why);
            }
        }
    }
}
