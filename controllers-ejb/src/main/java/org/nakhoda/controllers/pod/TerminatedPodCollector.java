package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/** Deletes terminated pods above a threshold: evicted ones first, then the oldest. It has a single key. */
public final class TerminatedPodCollector implements Reconciler<String> {
    private static final int THRESHOLD = 12_500;
    private static final String BY_TERMINATED = "terminated";
    private static final String ALL = "all";

    private final Informer<Pod> pods;
    private final KubernetesClient client;
    private final ControllerRunner<String> runner;

    public TerminatedPodCollector(ControllerContext context) {
        this.pods = context.informers().of(Pod.class);
        this.client = context.clientFor("pod-garbage-collector");
        pods.index(BY_TERMINATED, TerminatedPodCollector::keys);
        this.runner = context.runner("finished-pods", this)
                .fedBy(KeySource.of(pods, pod -> keys(pod).stream()))
                .workers(1)
                .build();
    }

    private static List<String> keys(Pod pod) {
        return PodStatusAccessors.isFinished(pod) ? List.of(ALL) : List.of();
    }

    public ControllerRunner<String> runner() {
        return runner;
    }

    public void sweep() {
        runner.add(ALL);
    }

    @Override
    public Result reconcile(String key) {
        // choosing the surplus decodes every pod of the cluster
        if (pods.count(BY_TERMINATED, ALL) > THRESHOLD) {
            surplus(pods.stream(), THRESHOLD).forEach(terminated -> pods.get(terminated.name())
                    .filter(pod -> pod.getMetadata().getUid().equals(terminated.uid()))
                    .ifPresent(pod -> UidPreconditionDelete.immediate().of(pod, client)));
        }
        return Result.done();
    }

    /** What the choice needs of a pod: all finished pods of a cluster would not fit into memory decoded. */
    record TerminatedPod(ObjectName name, String uid, boolean evicted, String created) {
        TerminatedPod(Pod pod) {
            this(
                    ObjectName.of(pod),
                    pod.getMetadata().getUid(),
                    "Evicted".equals(pod.getStatus().getReason()),
                    pod.getMetadata().getCreationTimestamp());
        }
    }

    static List<TerminatedPod> surplus(Stream<Pod> pods, int threshold) {
        List<TerminatedPod> terminated = pods.filter(PodStatusAccessors::isFinished)
                .filter(pod -> !OwnerReferences.isTerminating(pod))
                .map(TerminatedPod::new)
                .toList();
        return terminated.size() <= threshold
                ? List.of()
                : terminated.stream()
                        .sorted(Comparator.comparing(TerminatedPod::evicted)
                                .reversed()
                                .thenComparing(TerminatedPod::created))
                        .limit(terminated.size() - threshold)
                        .toList();
    }
}
