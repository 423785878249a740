package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * Why a Job is over.
 *
 * @param complete whether it ended well
 */
record JobFinishReason(boolean complete, String reason, String message) {
    /** The interim condition: the outcome is settled, pods may still have to end. */
    String interimType() {
        return complete ? "SuccessCriteriaMet" : "FailureTarget";
    }

    String finalType() {
        return complete ? "Complete" : "Failed";
    }

    /**
     * The end that the Job has come to; empty while it goes on. What has been settled once stays so.
     *
     * @param pods all of the Job
     */
    static Optional<JobFinishReason> of(Job job, List<Pod> pods, FinishedPodCounter counters, Instant now) {
        for (JobCondition condition : JobAccessors.conditions(job)) {
            if (ConditionAccessor.TRUE.equals(condition.getStatus())
                    && (condition.getType().equals("SuccessCriteriaMet")
                            || condition.getType().equals("FailureTarget"))) {
                return Optional.of(new JobFinishReason(
                        condition.getType().equals("SuccessCriteriaMet"),
                        condition.getReason(),
                        condition.getMessage()));
            }
        }
        Optional<JobFinishReason> byPolicy = PodFailurePolicyMatcher.failJob(job, pods);
        if (byPolicy.isPresent()) {
            return byPolicy;
        }
        if (counters.totalFailed() > JobAccessors.backoffLimit(job) || hasRestartedTooOften(job, pods)) {
            return Optional.of(
                    new JobFinishReason(false, "BackoffLimitExceeded", "Job has reached the specified backoff limit"));
        }
        if (deadline(job).filter(due -> !now.isBefore(due)).isPresent()) {
            return Optional.of(
                    new JobFinishReason(false, "DeadlineExceeded", "Job was active longer than specified deadline"));
        }
        return byIndexes(job, counters)
                .or(() -> SuccessPolicyMatcher.met(job, counters.completedIndexes()))
                .or(() -> byCompletions(job, pods, counters));
    }

    /**
     * A Job that has what it wants is done, even while it is suspended; but no Job ends that has not begun, unless it wants
     * nothing.
     */
    private static Optional<JobFinishReason> byCompletions(Job job, List<Pod> pods, FinishedPodCounter counters) {
        Integer completions = job.getSpec().getCompletions();
        if (JobAccessors.status(job).getStartTime() == null && (completions == null || completions > 0)) {
            return Optional.empty();
        }
        boolean enough = completions == null ? counters.totalSucceeded() > 0 : counters.totalSucceeded() >= completions;
        return enough && pods.stream().noneMatch(PodStatusAccessors::isActive)
                ? Optional.of(
                        new JobFinishReason(true, "CompletionsReached", "Reached expected number of succeeded pods"))
                : Optional.empty();
    }

    private static Optional<JobFinishReason> byIndexes(Job job, FinishedPodCounter counters) {
        int failed = counters.failedIndexes().size();
        if (!IndexFailures.areCounted(job) || failed == 0) {
            return Optional.empty();
        }
        Integer most = job.getSpec().getMaxFailedIndexes();
        if (most != null && failed > most) {
            return Optional.of(new JobFinishReason(
                    false,
                    "MaxFailedIndexesExceeded",
                    "Job has exceeded the specified maximal number of failed indexes"));
        }
        return failed + counters.completedIndexes().size() >= job.getSpec().getCompletions()
                ? Optional.of(new JobFinishReason(false, "FailedIndexes", "Job has failed indexes"))
                : Optional.empty();
    }

    /** Restarts of containers inside pods count as failures if pods restart their containers. */
    private static boolean hasRestartedTooOften(Job job, List<Pod> pods) {
        if (!"OnFailure".equals(job.getSpec().getTemplate().getSpec().getRestartPolicy())) {
            return false;
        }
        int restarts = pods.stream()
                .filter(pod -> !PodStatusAccessors.isFinished(pod))
                .flatMap(pod -> Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream()))
                .mapToInt(container -> JobAccessors.orZero(container.getRestartCount()))
                .sum();
        return restarts >= Math.max(1, JobAccessors.backoffLimit(job));
    }

    /** When the Job has been active for as long as it may. */
    static Optional<Instant> deadline(Job job) {
        Long seconds = job.getSpec().getActiveDeadlineSeconds();
        return seconds == null || JobAccessors.isSuspended(job)
                ? Optional.empty()
                : Timestamps.parse(JobAccessors.status(job).getStartTime())
                        .map(start -> start.plus(Timestamps.bounded(seconds)));
    }
}
