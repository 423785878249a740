package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/** Deletes Jobs that have ended, with their pods, when they have been there for as long as they want. */
public final class TtlAfterFinishedController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "ttl-after-finished-controller";

    private final Lister<Job> jobs;
    private final KubernetesClient client;
    private final InstantSource clock;

    private TtlAfterFinishedController(Lister<Job> jobs, KubernetesClient client, InstantSource clock) {
        this.jobs = jobs;
        this.client = client;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var jobs = context.informers().of(Job.class);
        return context.runner(
                        "ttl-after-finished",
                        new TtlAfterFinishedController(jobs, context.clientFor(ACCOUNT), context.clock()))
                .fedBy(KeySource.of(jobs))
                .build();
    }

    private static Optional<Instant> end(Job job) {
        Integer seconds = job.getSpec().getTtlSecondsAfterFinished();
        return seconds == null || OwnerReferences.isTerminating(job)
                ? Optional.empty()
                : JobAccessors.finishedAt(job).map(finished -> finished.plusSeconds(seconds));
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Instant> end = jobs.get(key).flatMap(TtlAfterFinishedController::end);
        if (end.isEmpty()) {
            return Result.done();
        }
        Instant now = clock.instant();
        if (end.get().isAfter(now)) {
            return Result.after(Duration.between(now, end.get()));
        }
        // the cache may be late, and somebody may have given the Job more time
        Job fresh = client.resource(jobs.get(key).orElseThrow()).get();
        if (fresh != null && end(fresh).filter(at -> !at.isAfter(now)).isPresent()) {
            UidPreconditionDelete.with(UidPreconditionDelete.Propagation.FOREGROUND)
                    .ifStill(fresh.getMetadata().getResourceVersion())
                    .of(fresh, client);
        }
        return Result.done();
    }
}
