package org.nakhoda.controllers.cronjob;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.prometheus.metrics.core.metrics.Histogram;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.client.write.WriteErrors;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.job.JobAccessors;
import org.nakhoda.controllers.job.StatusExpectations;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.pod.PodOwnerLookup;

/** Makes a Job whenever a CronJob is due, and clears away old ones. */
public final class CronJobController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "cronjob-controller";

    /** A little after the due time, so that clocks agree that it has come. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    private final Lister<CronJob> cronJobs;
    private final Lister<Job> jobs;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final Histogram creationSkew;
    private final InstantSource clock;
    private final StatusExpectations statuses = new StatusExpectations();

    CronJobController(
            Lister<CronJob> cronJobs,
            Lister<Job> jobs,
            KubernetesClient client,
            EventRecorder events,
            MetricRegistry metrics,
            InstantSource clock) {
        this.creationSkew = metrics.histogram(
                "cronjob_controller_job_creation_skew_duration_seconds",
                "Time from a CronJob's scheduled time to the creation of its Job, in seconds.",
                Buckets.exponential(1, 2, 10));
        this.cronJobs = cronJobs;
        this.jobs = jobs;
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var cronJobs = context.informers().of(CronJob.class);
        var jobs = context.informers().of(Job.class);
        KubernetesClient client = context.clientFor(ACCOUNT);
        return context.runner(
                        "cronjob",
                        new CronJobController(
                                cronJobs,
                                jobs,
                                client,
                                context.events(client, ACCOUNT),
                                context.metrics(),
                                context.clock()))
                .fedBy(KeySource.of(cronJobs))
                .fedBy(KeySource.of(jobs, job -> PodOwnerLookup.controllerName(job, "CronJob").stream()))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<CronJob> found = cronJobs.get(key);
        if (found.isEmpty()) {
            statuses.forget(key);
            return Result.done();
        }
        CronJob cronJob = found.get();
        if (!statuses.areSeenIn(cronJob)) {
            return Result.done();
        }
        List<Job> runs = jobs.controlledBy(cronJob);
        List<Job> strangers = runs.stream()
                .filter(job -> !JobAccessors.isFinished(job) && !JobsOfCronJob.isActive(cronJob, job))
                .toList();
        if (!strangers.isEmpty() && isLate(cronJob)) {
            // the cache is about to show that they are known
            return Result.done();
        }
        strangers.forEach(job -> events.warning(
                cronJob,
                "UnexpectedJob",
                "Saw a job that the controller did not create or forgot: "
                        + job.getMetadata().getName()));
        JobsOfCronJob.forgotten(cronJob, runs).forEach(old -> delete(cronJob, old));
        CronJobStatus status = observed(cronJob, runs);
        Result result = Result.done();
        KubernetesClientException refusal = null;
        if (!OwnerReferences.isTerminating(cronJob)) {
            try {
                CronJobSchedule.zone(cronJob);
                if (!Boolean.TRUE.equals(cronJob.getSpec().getSuspend())) {
                    Instant now = clock.instant();
                    CronJobSchedule due = CronJobSchedule.of(cronJob, now);
                    if (due.last().isPresent()) {
                        status = serve(cronJob, status, due, due.last().get());
                    }
                    result = due.next()
                            .map(next -> Result.after(
                                    Duration.between(now, next.toInstant()).plus(MARGIN)))
                            .orElse(Result.done());
                }
            } catch (CronJobSchedule.InvalidScheduleException e) {
                events.warning(cronJob, e.reason(), e.getMessage());
            } catch (KubernetesClientException e) {
                // what has been seen is to be written all the same, or it would be told again and again
                refusal = e;
            }
        }
        if (!StatusEquality.areEqual(client, status, cronJob.getStatus())) {
            statuses.wrote(client.resource(
                            new CronJobBuilder(cronJob).withStatus(status).build())
                    .updateStatus());
        }
        if (refusal != null) {
            throw refusal;
        }
        return result;
    }

    /** Whether the cache shows a former state of the CronJob. */
    private boolean isLate(CronJob cronJob) {
        CronJob present = client.resource(cronJob).get();
        return present == null
                || !present.getMetadata()
                        .getResourceVersion()
                        .equals(cronJob.getMetadata().getResourceVersion());
    }

    /** The status as the Jobs that are there make it. Jobs that others have made for the CronJob are not in it. */
    private CronJobStatus observed(CronJob cronJob, List<Job> runs) {
        CronJobStatus former = cronJob.getStatus() == null ? new CronJobStatus() : cronJob.getStatus();
        List<ObjectReference> active = new ArrayList<>();
        for (ObjectReference known : former.getActive()) {
            Optional<Job> run = runs.stream()
                    .filter(job -> job.getMetadata().getUid().equals(known.getUid()))
                    .findFirst()
                    // the cache may not have it yet
                    .or(() -> present(known));
            if (run.isEmpty()) {
                events.normal(cronJob, "MissingJob", "Active job went missing: " + known.getName());
            } else if (JobAccessors.isFinished(run.get())) {
                events.normal(
                        cronJob,
                        "SawCompletedJob",
                        "Saw completed job: " + known.getName() + ", condition: "
                                + (JobAccessors.isComplete(run.get()) ? "Complete" : "Failed"));
            } else {
                active.add(known);
            }
        }
        Optional<String> success = Stream.concat(
                        Stream.of(former.getLastSuccessfulTime()),
                        runs.stream().filter(JobAccessors::isComplete).map(job -> job.getStatus()
                                .getCompletionTime()))
                .filter(Objects::nonNull)
                .max(String::compareTo);
        return new CronJobStatusBuilder(former)
                .withActive(active)
                .withLastSuccessfulTime(success.orElse(null))
                .build();
    }

    private Optional<Job> present(ObjectReference known) {
        return SafeReferenceLookup.get(client.resources(Job.class).inNamespace(known.getNamespace()), known.getName())
                .filter(job -> job.getMetadata().getUid().equals(known.getUid()));
    }

    private CronJobStatus serve(CronJob cronJob, CronJobStatus status, CronJobSchedule due, ZonedDateTime time) {
        if (due.missed() > CronJobSchedule.MANY) {
            events.warning(
                    cronJob,
                    "TooManyMissedTimes",
                    "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew");
        }
        String policy = cronJob.getSpec().getConcurrencyPolicy();
        if ("Forbid".equals(policy) && !status.getActive().isEmpty()) {
            events.normal(
                    cronJob,
                    "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy is Forbid");
            return status;
        }
        List<ObjectReference> active = new ArrayList<>(status.getActive());
        if ("Replace".equals(policy)) {
            active.forEach(known -> present(known).ifPresent(job -> delete(cronJob, job)));
            active.clear();
        }
        CronJobStatusBuilder next = new CronJobStatusBuilder(status);
        create(cronJob, JobsOfCronJob.job(cronJob, time))
                .map(JobsOfCronJob::reference)
                .ifPresent(run -> {
                    active.add(run);
                    creationSkew.observe(
                            Duration.between(time.toInstant(), clock.instant()).toMillis() / 1000.0);
                    next.withLastScheduleTime(Timestamps.time(time.toInstant()));
                });
        return next.withActive(active).build();
    }

    /** Empty if there is no Job of the CronJob for that time, and will be none: others have taken the name. */
    private Optional<Job> create(CronJob cronJob, Job wanted) {
        try {
            Job created = client.resource(wanted).create();
            events.normal(
                    cronJob,
                    "SuccessfulCreate",
                    "Created job " + created.getMetadata().getName());
            return Optional.of(created);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                // an earlier run made it and could not say so
                return Optional.ofNullable(client.resource(wanted).get())
                        .filter(job -> OwnerReferences.isControlledBy(job, cronJob));
            }
            if (!WriteErrors.isNamespaceTerminating(e)) {
                events.warning(cronJob, "FailedCreate", "Error creating job: " + PodControl.reason(e));
            }
            throw e;
        }
    }

    private void delete(CronJob cronJob, Job job) {
        if (OwnerReferences.isTerminating(job)) {
            return;
        }
        try {
            if (UidPreconditionDelete.with(UidPreconditionDelete.Propagation.BACKGROUND)
                    .of(job, client)) {
                events.normal(
                        cronJob,
                        "SuccessfulDelete",
                        "Deleted job " + job.getMetadata().getName());
            }
        } catch (KubernetesClientException e) {
            events.warning(cronJob, "FailedDelete", "Deleted job: " + PodControl.reason(e));
            throw e;
        }
    }
}
