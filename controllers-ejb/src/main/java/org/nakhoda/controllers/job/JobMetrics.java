package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.reconcile.Result;

/** kube-controller-manager's metrics of Jobs. */
final class JobMetrics {
    private static final String MODE = "completion_mode";
    private static final String RESULT = "result";

    private final Counter syncs;
    private final Histogram syncDurations;
    private final Counter finishedJobs;
    private final Counter finishedPods;

    JobMetrics(MetricRegistry registry) {
        syncs = registry.counter("job_controller_job_syncs_total", "Number of Job syncs.", MODE, RESULT, "action");
        syncDurations = registry.histogram(
                "job_controller_job_sync_duration_seconds",
                "Duration of a Job sync in seconds.",
                Buckets.exponential(0.004, 2, 15),
                MODE,
                RESULT,
                "action");
        finishedJobs = registry.counter(
                "job_controller_jobs_finished_total", "Number of finished Jobs.", MODE, RESULT, "reason");
        finishedPods = registry.counter(
                "job_controller_job_pods_finished_total",
                "Number of finished pods that are counted in a Job's status.",
                MODE,
                RESULT);
    }

    /** What a sync mainly does. */
    enum Action {
        RECONCILING,
        TRACKING,
        PODS_CREATED,
        PODS_DELETED
    }

    /** Runs a sync, which reports its action to the consumer unless it only tracks pods. */
    Result timed(Job job, Function<Consumer<Action>, Result> sync) {
        long began = System.nanoTime();
        AtomicReference<Action> action = new AtomicReference<>(Action.TRACKING);
        String outcome = "error";
        try {
            Result result = sync.apply(action::set);
            outcome = "success";
            return result;
        } finally {
            String[] labels = {mode(job), outcome, action.get().name().toLowerCase(Locale.ROOT)};
            syncs.labelValues(labels).inc();
            syncDurations.labelValues(labels).observe(MetricRegistry.secondsSince(began));
        }
    }

    void statusWritten(Job before, JobStatus after) {
        JobStatus former = JobAccessors.status(before);
        finishedPods.labelValues(mode(before), "succeeded").inc(increase(former.getSucceeded(), after.getSucceeded()));
        finishedPods.labelValues(mode(before), "failed").inc(increase(former.getFailed(), after.getFailed()));
    }

    /** Scaling an indexed Job down lowers its count. */
    private static long increase(Integer before, Integer after) {
        return Math.max(0, JobAccessors.orZero(after) - JobAccessors.orZero(before));
    }

    void finished(Job job, JobFinishReason end) {
        finishedJobs
                .labelValues(
                        mode(job),
                        end.complete() ? "succeeded" : "failed",
                        Objects.requireNonNullElse(end.reason(), ""))
                .inc();
    }

    private static String mode(Job job) {
        return JobAccessors.isIndexed(job) ? "Indexed" : "NonIndexed";
    }
}
