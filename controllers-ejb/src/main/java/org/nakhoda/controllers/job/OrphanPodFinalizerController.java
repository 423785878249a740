package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.PodOwnerLookup;

/** Takes the Jobs' finalizer from pods that no Job will count any more: they, and their namespace, could never go. */
public final class OrphanPodFinalizerController implements Reconciler<ObjectName> {
    private static final String JOBS = HasMetadata.getApiVersion(Job.class);

    private final Lister<Pod> pods;
    private final Lister<Job> jobs;
    private final KubernetesClient client;

    OrphanPodFinalizerController(Lister<Pod> pods, Lister<Job> jobs, KubernetesClient client) {
        this.pods = pods;
        this.jobs = jobs;
        this.client = client;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var pods = context.informers().of(Pod.class);
        var jobs = context.informers().of(Job.class);
        return context.runner(
                        "job-orphans",
                        new OrphanPodFinalizerController(pods, jobs, context.clientFor("job-controller")))
                .fedBy(KeySource.of(
                        pods,
                        pod -> Stream.of(pod).filter(JobAccessors::isTracked).map(ObjectName::of)))
                .fedBy(KeySource.of(jobs, job -> pods.controlledBy(job).stream()
                        .filter(JobAccessors::isTracked)
                        .map(ObjectName::of)))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Pod> pod = pods.get(key).filter(JobAccessors::isTracked).filter(found -> !belongs(found));
        pod.ifPresent(found -> JobPodFactory.release(found, client));
        return Result.done();
    }

    private boolean belongs(Pod pod) {
        Optional<OwnerReference> controller = OwnerReferences.controllerOf(pod);
        if (controller.isPresent()) {
            Optional<ObjectName> owner = PodOwnerLookup.controllerName(pod, "Job")
                    .filter(job -> JOBS.equals(controller.get().getApiVersion()));
            // others may count their pods in the same way, and the cache may not have the Job yet
            return owner.isEmpty()
                    || (jobs.get(owner.get())
                                    .filter(job -> OwnerReferences.isControlledBy(pod, job))
                                    .isPresent()
                            || SafeReferenceLookup.get(
                                            client.resources(Job.class)
                                                    .inNamespace(owner.get().namespace()),
                                            owner.get().name())
                                    .filter(job -> OwnerReferences.isControlledBy(pod, job))
                                    .isPresent());
        }
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels != null
                && jobs.inNamespace(pod.getMetadata().getNamespace()).stream()
                        .filter(job -> JobAccessors.isOurs(job)
                                && !JobAccessors.isFinished(job)
                                && !OwnerReferences.isTerminating(job))
                        .anyMatch(
                                job -> Selectors.of(job.getSpec().getSelector()).matches(labels));
    }
}
