package org.nakhoda.scheduler.cycle;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.scheduler.framework.ExtensionPointTimer;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.queue.SchedulingQueue;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** kube-scheduler's metrics. */
public final class SchedulerMetrics {
    private static final double[] ATTEMPT_BUCKETS = Buckets.exponential(0.001, 2, 15);

    /** From this number of attempts on, pods share one series. */
    private static final int MANY_ATTEMPTS = 15;

    enum Result {
        SCHEDULED,
        UNSCHEDULABLE,
        ERROR
    }

    private final MetricRegistry registry;
    private final InstantSource clock;
    private final Gauge pending;
    private final Counter attempts;
    private final Histogram attemptDurations;
    private final Histogram algorithmDurations;
    private final Histogram podAttempts;
    private final Histogram podDurations;
    private final Counter preemptions;
    private final Histogram victims;
    private final Histogram extensionPoints;
    private final Counter incoming;

    public SchedulerMetrics(MetricRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
        pending = registry.gauge("scheduler_pending_pods", "Number of pending pods, by queue.", "queue");
        attempts = registry.counter(
                "scheduler_schedule_attempts_total",
                "Number of attempts to schedule a pod, by result.",
                "result",
                "profile");
        attemptDurations = registry.histogram(
                "scheduler_scheduling_attempt_duration_seconds",
                "Duration of an attempt, including the binding, in seconds.",
                ATTEMPT_BUCKETS,
                "result",
                "profile");
        algorithmDurations = registry.histogram(
                "scheduler_scheduling_algorithm_duration_seconds",
                "Time to choose a node, in seconds.",
                ATTEMPT_BUCKETS);
        podAttempts = registry.histogram(
                "scheduler_pod_scheduling_attempts",
                "Number of attempts that a scheduled pod needed.",
                Buckets.exponential(1, 2, 5));
        podDurations = registry.histogram(
                "scheduler_pod_scheduling_sli_duration_seconds",
                "Time from a pod's first attempt to its binding, in seconds.",
                Buckets.exponential(0.01, 2, 20),
                "attempts");
        extensionPoints = registry.histogram(
                "scheduler_framework_extension_point_duration_seconds",
                "Duration of all plugins of an extension point, in seconds.",
                Buckets.exponential(0.0001, 2, 12),
                "extension_point",
                "status",
                "profile");
        incoming = registry.counter(
                "scheduler_queue_incoming_pods_total",
                "Number of pods added to each queue, by event.",
                "queue",
                "event");
        preemptions =
                registry.counter("scheduler_preemption_attempts_total", "Number of searches for pods to preempt.");
        victims = registry.histogram(
                "scheduler_preemption_victims", "Number of pods chosen in a preemption.", Buckets.exponential(1, 2, 7));
    }

    ExtensionPointTimer extensionPoints(PodInfo pod) {
        return (point, status, began) -> extensionPoints
                .labelValues(point, status, pod.spec().getSchedulerName())
                .observe(MetricRegistry.secondsSince(began));
    }

    void watch(SchedulingQueue queue) {
        queue.onArrival((name, event) -> incoming.labelValues(name, event).inc());
        registry.beforeScrape("queue", () -> show(queue.sizes()));
    }

    /** A master that no longer leads has no pending pods. */
    public void stopped() {
        registry.beforeScrape("queue", () -> show(new SchedulingQueue.Sizes(0, 0, 0, 0)));
    }

    private void show(SchedulingQueue.Sizes sizes) {
        pending.labelValues("active").set(sizes.active());
        pending.labelValues("backoff").set(sizes.backoff());
        pending.labelValues("unschedulable").set(sizes.unschedulable());
        pending.labelValues("gated").set(sizes.gated());
    }

    /** @param began by {@link System#nanoTime} */
    void decided(SchedulingDecision decision, long began) {
        algorithmDurations.observe(MetricRegistry.secondsSince(began));
        if (decision instanceof SchedulingDecision.Unschedulable unschedulable) {
            preemptions.inc();
            if (unschedulable.wayOut() instanceof PostFilterResult.Preemption preemption) {
                victims.observe(preemption.victims().size());
            }
        }
    }

    void attempted(PodInfo pod, Result result, long began) {
        String[] labels = {result.name().toLowerCase(Locale.ROOT), pod.spec().getSchedulerName()};
        attempts.labelValues(labels).inc();
        attemptDurations.labelValues(labels).observe(MetricRegistry.secondsSince(began));
    }

    void bound(SchedulingQueue.Attempts tried) {
        podAttempts.observe(tried.count());
        podDurations
                .labelValues(tried.count() < MANY_ATTEMPTS ? Integer.toString(tried.count()) : MANY_ATTEMPTS + "+")
                .observe(Duration.between(tried.first(), clock.instant()).toNanos() / 1e9);
    }
}
