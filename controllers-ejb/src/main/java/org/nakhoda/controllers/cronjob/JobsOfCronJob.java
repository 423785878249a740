package org.nakhoda.controllers.cronjob;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.controllers.job.JobAccessors;

/** The Jobs of a CronJob. */
final class JobsOfCronJob {
    private static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    private JobsOfCronJob() {}

    /** The Job for a due time. Its name says the time, so that it cannot be made twice. */
    static Job job(CronJob owner, ZonedDateTime due) {
        JobTemplateSpec template = owner.getSpec().getJobTemplate();
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace(owner.getMetadata().getNamespace())
                .withName(owner.getMetadata().getName() + "-" + due.toEpochSecond() / 60)
                .withLabels(
                        template.getMetadata() == null
                                ? null
                                : template.getMetadata().getLabels())
                .withAnnotations(
                        template.getMetadata() == null
                                ? null
                                : template.getMetadata().getAnnotations())
                .addToAnnotations(SCHEDULED, due.format(DateTimeFormatter.ISO_OFFSET_DATE_TIME))
                .withOwnerReferences(OwnerReferences.controllerReference(owner))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    /** Whether the CronJob's status names a Job as one that runs. */
    static boolean isActive(CronJob owner, Job job) {
        return owner.getStatus() != null
                && owner.getStatus().getActive().stream()
                        .anyMatch(known -> job.getMetadata().getUid().equals(known.getUid()));
    }

    static ObjectReference reference(Job job) {
        return new ObjectReferenceBuilder()
                .withApiVersion(job.getApiVersion())
                .withKind(job.getKind())
                .withNamespace(job.getMetadata().getNamespace())
                .withName(job.getMetadata().getName())
                .withUid(job.getMetadata().getUid())
                .withResourceVersion(job.getMetadata().getResourceVersion())
                .build();
    }

    /** The ended Jobs that the history has no room for, oldest first. */
    static List<Job> forgotten(CronJob owner, List<Job> jobs) {
        List<Job> result = new ArrayList<>();
        Integer well = owner.getSpec().getSuccessfulJobsHistoryLimit();
        Integer badly = owner.getSpec().getFailedJobsHistoryLimit();
        result.addAll(beyond(jobs, JobAccessors::isComplete, well == null ? 3 : well));
        result.addAll(beyond(
                jobs, job -> JobAccessors.isFinished(job) && !JobAccessors.isComplete(job), badly == null ? 1 : badly));
        return result;
    }

    private static List<Job> beyond(List<Job> jobs, Predicate<Job> which, int limit) {
        List<Job> oldestFirst = jobs.stream()
                .filter(which)
                .sorted(Comparator.comparing(JobsOfCronJob::start)
                        .thenComparing(job -> job.getMetadata().getName()))
                .toList();
        return oldestFirst.subList(0, Math.max(0, oldestFirst.size() - limit));
    }

    private static String start(Job job) {
        return job.getStatus() == null || job.getStatus().getStartTime() == null
                ? String.valueOf(job.getMetadata().getCreationTimestamp())
                : job.getStatus().getStartTime();
    }
}
