package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobConditionBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Reads the fields of a Job and its pods. */
public final class JobAccessors {
    private static final String OURSELVES = "kubernetes.io/job-controller";

    /** On every pod of a Job until the Job's status has counted it. */
    static final String TRACKING = "batch.kubernetes.io/job-tracking";

    static final String INDEX = "batch.kubernetes.io/job-completion-index";

    static final ConditionAccessor<JobCondition> CONDITIONS = new ConditionAccessor<>(
            JobCondition::getType,
            JobCondition::getStatus,
            JobCondition::getLastTransitionTime,
            (condition, time) -> new JobConditionBuilder(condition)
                    .withLastTransitionTime(time)
                    .build());

    private JobAccessors() {}

    static JobStatus status(Job job) {
        return job.getStatus() == null ? new JobStatus() : job.getStatus();
    }

    static List<JobCondition> conditions(Job job) {
        return status(job).getConditions();
    }

    /** When the Job ended, well or not; empty while it has not. */
    public static Optional<Instant> finishedAt(Job job) {
        return conditions(job).stream()
                .filter(condition -> ("Complete".equals(condition.getType()) || "Failed".equals(condition.getType()))
                        && ConditionAccessor.TRUE.equals(condition.getStatus()))
                .findFirst()
                .flatMap(condition -> Timestamps.parse(condition.getLastTransitionTime()));
    }

    public static boolean isFinished(Job job) {
        return isComplete(job) || CONDITIONS.is(conditions(job), "Failed", ConditionAccessor.TRUE);
    }

    public static boolean isComplete(Job job) {
        return CONDITIONS.is(conditions(job), "Complete", ConditionAccessor.TRUE);
    }

    /** Whether its pods are made and counted by this controller, and not by somebody else's. */
    static boolean isOurs(Job job) {
        String manager = job.getSpec().getManagedBy();
        return manager == null || manager.equals(OURSELVES);
    }

    static boolean isIndexed(Job job) {
        return "Indexed".equals(job.getSpec().getCompletionMode());
    }

    static boolean isSuspended(Job job) {
        return Boolean.TRUE.equals(job.getSpec().getSuspend());
    }

    static int parallelism(Job job) {
        Integer parallelism = job.getSpec().getParallelism();
        return parallelism == null ? 1 : parallelism;
    }

    static int backoffLimit(Job job) {
        Integer limit = job.getSpec().getBackoffLimit();
        return limit != null ? limit : IndexFailures.areCounted(job) ? Integer.MAX_VALUE : 6;
    }

    /** Whether a pod is replaced only after it has ended, and not as soon as it is asked to go. */
    static boolean replacesEndedOnly(Job job) {
        return "Failed".equals(job.getSpec().getPodReplacementPolicy())
                || job.getSpec().getPodFailurePolicy() != null;
    }

    static boolean isTracked(Pod pod) {
        return pod.getMetadata().getFinalizers().contains(TRACKING);
    }

    static boolean hasSucceeded(Pod pod) {
        return PodStatusAccessors.isSucceeded(pod);
    }

    /** A pod that is asked to go has failed where it is replaced at once, but not if it goes with its Job. */
    static boolean hasFailed(Job job, Pod pod) {
        return PodStatusAccessors.isFailed(pod)
                || !replacesEndedOnly(job)
                        && OwnerReferences.isTerminating(pod)
                        && !OwnerReferences.isTerminating(job)
                        && !PodStatusAccessors.isSucceeded(pod);
    }

    /** The pod's completion index, if it has a valid one. */
    static OptionalInt index(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String text = annotations == null ? null : annotations.get(INDEX);
        try {
            int index = text == null ? -1 : Integer.parseInt(text);
            return index < 0 ? OptionalInt.empty() : OptionalInt.of(index);
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    /** The pod's completion index, if its Job has that one. */
    static OptionalInt validIndex(Job job, Pod pod) {
        OptionalInt index = isIndexed(job) ? index(pod) : OptionalInt.empty();
        return index.isPresent() && index.getAsInt() < job.getSpec().getCompletions() ? index : OptionalInt.empty();
    }

    static int orZero(Integer number) {
        return number == null ? 0 : number;
    }
}
