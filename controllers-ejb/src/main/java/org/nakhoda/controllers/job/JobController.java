package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobConditionBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.ControllerRefManager;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.pod.PodControlWithExpectations;
import org.nakhoda.controllers.pod.PodOwnerLookup;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Runs each Job's pods until enough have ended well or too many have not. */
public final class JobController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "job-controller";

    /** How many pods of a Job run or will run, how many of these are ready, and how many are asked to go. */
    private record PodCounts(int active, int ready, int terminating) {
        static PodCounts of(List<Pod> active, int terminating) {
            int ready =
                    (int) active.stream().filter(PodStatusAccessors::isReady).count();
            return new PodCounts(active.size(), ready, terminating);
        }
    }

    private final Lister<Job> jobs;
    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final PodControl podControl;
    private final EventRecorder events;
    private final PodControlWithExpectations writes;
    private final Set<String> released;
    private final JobFailureBackoff setbacks = new JobFailureBackoff();
    private final StatusExpectations statuses = new StatusExpectations();
    private final JobMetrics metrics;
    private final InstantSource clock;

    /** @param released uids of pods whose finalizer has been removed though the cache may not show it yet */
    JobController(
            Lister<Job> jobs,
            Lister<Pod> pods,
            KubernetesClient client,
            EventRecorder events,
            PodControlWithExpectations writes,
            Set<String> released,
            JobMetrics metrics,
            InstantSource clock) {
        this.metrics = metrics;
        this.jobs = jobs;
        this.pods = pods;
        this.client = client;
        this.events = events;
        this.podControl = new PodControl(client, events);
        this.writes = writes;
        this.released = released;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Job> jobs = context.informers().of(Job.class);
        Informer<Pod> pods = context.informers().of(Pod.class);
        PodControlWithExpectations writes = new PodControlWithExpectations(pods, "Job", context.clock());
        Set<String> released = ConcurrentHashMap.newKeySet();
        pods.onChange(change -> observe(change, released));
        KubernetesClient client = context.clientFor(ACCOUNT);
        EventRecorder events = context.events(client, ACCOUNT);
        return context.runner(
                        "job",
                        new JobController(
                                jobs,
                                pods,
                                client,
                                events,
                                writes,
                                released,
                                new JobMetrics(context.metrics()),
                                context.clock()))
                .fedBy(KeySource.of(jobs))
                .fedBy(KeySource.of(pods, PodOwnerLookup.keys("Job", jobs, job -> job.getSpec()
                        .getSelector())))
                .build();
    }

    private static void observe(InformerEvent<Pod> change, Set<String> released) {
        if (change.isDeletion() || !JobAccessors.isTracked(change.latest())) {
            released.remove(change.latest().getMetadata().getUid());
        }
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Job> found = jobs.get(key);
        if (found.isEmpty()) {
            writes.forget(key);
            setbacks.forget(key);
            statuses.forget(key);
            return Result.done();
        }
        Job job = found.get();
        if (!JobAccessors.isOurs(job)) {
            return Result.done();
        }
        if (JobAccessors.isFinished(job)) {
            setbacks.forget(key);
            release(pods.controlledBy(job));
            return Result.done();
        }
        boolean settled = statuses.areSeenIn(job) && (writes.areSeen(key) || OwnerReferences.isTerminating(job));
        return metrics.timed(job, action -> {
            if (settled) {
                // Copied before the pods are read. Otherwise a pod could still show its finalizer, be missing here, and
                // count twice.
                Set<String> counted = Set.copyOf(released);
                return sync(key, started(job), claim(job), counted, action);
            }
            action.accept(JobMetrics.Action.RECONCILING);
            return Result.done();
        });
    }

    /** The Job's pods. One that it adopts is counted like those that it has made. */
    private List<Pod> claim(Job job) {
        ControllerRefManager<Pod> claims = ControllerRefManager.plan(
                job,
                Selectors.of(job.getSpec().getSelector()),
                pods.controlledBy(job),
                pods.orphansIn(job.getMetadata().getNamespace()),
                pod -> true);
        boolean mayAdopt = !claims.adopt().isEmpty()
                && ControllerRefManager.stillWanted(
                                job, () -> client.resource(job).get())
                        .getAsBoolean();
        List<Pod> tracked = mayAdopt
                ? claims.adopt().stream()
                        .flatMap(pod -> JobPodFactory.track(pod, client).stream())
                        .toList()
                : List.of();
        return new ControllerRefManager<>(claims.owned(), tracked, claims.release())
                .settle(job, client, () -> mayAdopt);
    }

    /** The Job with its start time, from which its deadline counts. */
    private Job started(Job job) {
        return JobAccessors.isSuspended(job) || JobAccessors.status(job).getStartTime() != null
                ? job
                : new JobBuilder(job)
                        .withStatus(new JobStatusBuilder(JobAccessors.status(job))
                                .withStartTime(Timestamps.time(clock.instant()))
                                .build())
                        .build();
    }

    /** The Job with its suspension, or the end of it, told. The time that it was suspended for is not part of its deadline. */
    private Job suspended(Job job) {
        boolean suspended = JobAccessors.isSuspended(job);
        if (suspended
                == JobAccessors.CONDITIONS.is(JobAccessors.conditions(job), "Suspended", ConditionAccessor.TRUE)) {
            return job;
        }
        Instant now = clock.instant();
        JobCondition news = suspended
                ? condition("Suspended", ConditionAccessor.TRUE, "JobSuspended", "Job suspended", now)
                : condition("Suspended", ConditionAccessor.FALSE, "JobResumed", "Job resumed", now);
        events.normal(job, suspended ? "Suspended" : "Resumed", news.getMessage());
        return new JobBuilder(job)
                .withStatus(new JobStatusBuilder(JobAccessors.status(job))
                        .withStartTime(suspended ? null : Timestamps.time(now))
                        .withConditions(JobAccessors.CONDITIONS.with(JobAccessors.conditions(job), news))
                        .build())
                .build();
    }

    private Result sync(
            ObjectName key, Job job, List<Pod> all, Set<String> counted, Consumer<JobMetrics.Action> action) {
        Instant now = clock.instant();
        List<Pod> active = all.stream().filter(PodStatusAccessors::isActive).toList();
        int terminating = (int) all.stream()
                .filter(pod -> OwnerReferences.isTerminating(pod) && !PodStatusAccessors.isFinished(pod))
                .count();
        FinishedPodCounter counters =
                FinishedPodCounter.of(job, all, counted, FinishedPodCounter.ActivePodHandling.KEPT);
        Optional<JobFinishReason> end = JobFinishReason.of(job, all, counters, now);
        if (end.isPresent()) {
            writes.delete(key, active, pod -> podControl.delete(job, pod));
            FinishedPodCounter last = FinishedPodCounter.of(
                    job,
                    all,
                    counted,
                    end.get().complete()
                            ? FinishedPodCounter.ActivePodHandling.LET_GO
                            : FinishedPodCounter.ActivePodHandling.FAILED);
            count(key, job, last, new PodCounts(0, 0, terminating + active.size()), end);
            return Result.done();
        }
        if (OwnerReferences.isTerminating(job)) {
            FinishedPodCounter last =
                    FinishedPodCounter.of(job, all, counted, FinishedPodCounter.ActivePodHandling.LET_GO);
            count(key, job, last, PodCounts.of(active, terminating), end);
            return untilDeadline(job, now);
        }
        JobPodCountPlan plan = JobPodCountPlan.of(job, all, counters, setbacks.pause(job, all, now), now);
        if (!plan.delete().isEmpty()) {
            action.accept(JobMetrics.Action.PODS_DELETED);
        } else if (plan.create() > 0) {
            action.accept(JobMetrics.Action.PODS_CREATED);
        }
        List<KubernetesClientException> refusals = new ArrayList<>();
        PodCounts podCounts = carryOut(key, job, active, terminating, counters, plan, refusals);
        Job told = suspended(job);
        // where no pod may be made for now, those that have ended count all the same
        count(key, told, counters, podCounts, end);
        if (!refusals.isEmpty()) {
            throw refusals.get(0);
        }
        Result later = plan.pause().map(Result::after).orElse(Result.done());
        return untilDeadline(told, now).orSooner(later);
    }

    private static Result untilDeadline(Job job, Instant now) {
        return JobFinishReason.deadline(job)
                .map(due -> Result.after(Duration.between(now, due)))
                .orElse(Result.done());
    }

    private PodCounts carryOut(
            ObjectName key,
            Job job,
            List<Pod> active,
            int terminating,
            FinishedPodCounter counters,
            JobPodCountPlan plan,
            List<KubernetesClientException> refusals) {
        if (!plan.delete().isEmpty()) {
            // without its finalizer a pod is not counted: that it goes is not its failure
            writes.delete(key, plan.delete(), pod -> letGo(pod) && podControl.delete(job, pod));
            Set<String> gone = plan.delete().stream()
                    .map(pod -> pod.getMetadata().getUid())
                    .collect(Collectors.toSet());
            List<Pod> left = active.stream()
                    .filter(pod -> !gone.contains(pod.getMetadata().getUid()))
                    .toList();
            return PodCounts.of(left, terminating + plan.delete().size());
        }
        if (plan.create() == 0) {
            return PodCounts.of(active, terminating);
        }
        List<Pod> more = new ArrayList<>(active);
        try {
            writes.create(
                    key,
                    plan.create(),
                    i -> more.add(podControl.create(job, job.getSpec().getTemplate(), pod -> {
                        Pod tracked = JobPodFactory.tracked(pod);
                        return plan.indexes().isEmpty()
                                ? tracked
                                : JobPodFactory.indexed(
                                        job, tracked, plan.indexes().get(i), counters.indexFailures());
                    })));
        } catch (KubernetesClientException e) {
            refusals.add(e);
        }
        return PodCounts.of(more, terminating);
    }

    /** Writes down who has ended, lets them go, and makes them numbers; and the Job's end when all are counted. */
    private void count(
            ObjectName key, Job job, FinishedPodCounter counters, PodCounts podCounts, Optional<JobFinishReason> end) {
        Job noted = writeStatus(key, job, status(job, counters, podCounts, end, false));
        release(counters.release());
        FinishedPodCounter counted =
                FinishedPodCounter.of(noted, List.of(), released, FinishedPodCounter.ActivePodHandling.KEPT);
        boolean over = end.isPresent() && counters.isWhole() && podCounts.active() + podCounts.terminating() == 0;
        if (over
                || !counted.uncountedSucceeded().equals(counters.uncountedSucceeded())
                || !counted.uncountedFailed().equals(counters.uncountedFailed())) {
            Job last = writeStatus(key, noted, status(noted, counted, podCounts, end, over));
            if (over) {
                metrics.finished(last, end.get());
                tell(last, end.get());
            }
        }
    }

    private void tell(Job job, JobFinishReason end) {
        if (!end.complete()) {
            events.warning(job, end.reason(), end.message());
            return;
        }
        Integer completions = job.getSpec().getCompletions();
        if (completions != null && JobAccessors.orZero(JobAccessors.status(job).getSucceeded()) > completions) {
            events.warning(
                    job, "TooManySucceededPods", "Too many succeeded pods running after completion count reached");
        }
        events.normal(job, "Completed", "Job completed");
    }

    private JobStatus status(
            Job job, FinishedPodCounter counters, PodCounts podCounts, Optional<JobFinishReason> end, boolean over) {
        Instant now = clock.instant();
        JobStatus former = JobAccessors.status(job);
        List<JobCondition> conditions = former.getConditions();
        if (end.isPresent()) {
            JobFinishReason outcome = end.get();
            conditions = settle(conditions, outcome.interimType(), outcome, now);
            if (over) {
                conditions = settle(conditions, outcome.finalType(), outcome, now);
            }
        }
        JobStatusBuilder status = new JobStatusBuilder(former)
                .withActive(podCounts.active())
                .withReady(podCounts.ready())
                .withTerminating(podCounts.terminating())
                .withSucceeded(counters.succeeded())
                .withFailed(counters.failed())
                .withConditions(conditions)
                .withNewUncountedTerminatedPods()
                .withSucceeded(List.copyOf(counters.uncountedSucceeded()))
                .withFailed(List.copyOf(counters.uncountedFailed()))
                .endUncountedTerminatedPods();
        if (JobAccessors.isIndexed(job)) {
            String indexes = counters.completedIndexes().toString();
            status.withCompletedIndexes(indexes.isEmpty() ? null : indexes);
            if (IndexFailures.areCounted(job)) {
                status.withFailedIndexes(counters.failedIndexes().toString());
            }
        }
        if (over && end.get().complete()) {
            status.withCompletionTime(Timestamps.time(now));
        }
        return status.build();
    }

    private static List<JobCondition> settle(
            List<JobCondition> conditions, String type, JobFinishReason end, Instant now) {
        return JobAccessors.CONDITIONS.is(conditions, type, ConditionAccessor.TRUE)
                ? conditions
                : JobAccessors.CONDITIONS.with(
                        conditions, condition(type, ConditionAccessor.TRUE, end.reason(), end.message(), now));
    }

    private static JobCondition condition(String type, String status, String reason, String message, Instant now) {
        return new JobConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastProbeTime(Timestamps.time(now))
                .withLastTransitionTime(Timestamps.time(now))
                .build();
    }

    private Job writeStatus(ObjectName key, Job job, JobStatus status) {
        JobStatus stored = jobs.get(key)
                .filter(cached -> cached.getMetadata()
                        .getResourceVersion()
                        .equals(job.getMetadata().getResourceVersion()))
                .map(JobAccessors::status)
                .orElse(null);
        if (stored != null && StatusEquality.areEqual(client, status, stored)) {
            return job;
        }
        Job result =
                client.resource(new JobBuilder(job).withStatus(status).build()).updateStatus();
        statuses.wrote(result);
        metrics.statusWritten(job, status);
        return result;
    }

    private void release(List<Pod> counted) {
        counted.forEach(this::letGo);
    }

    /** @return false if the pod is gone */
    private boolean letGo(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (!JobAccessors.isTracked(pod) || !released.add(uid)) {
            return true;
        }
        boolean done = false;
        try {
            done = JobPodFactory.release(pod, client);
        } finally {
            if (!done) {
                released.remove(uid);
            }
        }
        return done;
    }
}
