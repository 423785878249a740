package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/** Removes pods that have ended when there are too many of them: the evicted first, then the oldest. One key for all. */
public final class TerminatedPodCollector implements Reconciler<String> {
    private static final int MOST = 12_500;
    private static final Duration PAUSE = Duration.ofSeconds(20);
    private static final String ALL = "all";

    private final Lister<Pod> pods;
    private final KubernetesClient client;

    private TerminatedPodCollector(Lister<Pod> pods, KubernetesClient client) {
        this.pods = pods;
        this.client = client;
    }

    public static ControllerRunner<String> runner(ControllerContext context) {
        var pods = context.informers().of(Pod.class);
        return context.runner(
                        "finished-pods", new TerminatedPodCollector(pods, context.clientFor("pod-garbage-collector")))
                .fedBy(KeySource.of(pods, pod -> Stream.of(pod)
                        .filter(PodStatusAccessors::isFinished)
                        .map(ended -> ALL)))
                .workers(1)
                .build();
    }

    @Override
    public Result reconcile(String key) {
        surplus(pods.stream(), MOST).forEach(ended -> pods.get(ended.name())
                .filter(pod -> pod.getMetadata().getUid().equals(ended.uid()))
                .ifPresent(pod -> UidPreconditionDelete.immediate().of(pod, client)));
        return Result.after(PAUSE);
    }

    /** What the choice needs of a pod: all finished pods of a cluster would not fit into memory decoded. */
    record Ended(ObjectName name, String uid, boolean evicted, String created) {
        Ended(Pod pod) {
            this(
                    ObjectName.of(pod),
                    pod.getMetadata().getUid(),
                    "Evicted".equals(pod.getStatus().getReason()),
                    pod.getMetadata().getCreationTimestamp());
        }
    }

    static List<Ended> surplus(Stream<Pod> pods, int most) {
        List<Ended> ended = pods.filter(PodStatusAccessors::isFinished)
                .filter(pod -> !OwnerReferences.isTerminating(pod))
                .map(Ended::new)
                .toList();
        return ended.size() <= most
                ? List.of()
                : ended.stream()
                        .sorted(Comparator.comparing(Ended::evicted).reversed().thenComparing(Ended::created))
                        .limit(ended.size() - most)
                        .toList();
    }
}
