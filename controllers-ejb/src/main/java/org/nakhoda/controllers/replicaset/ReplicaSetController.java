package org.nakhoda.controllers.replicaset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.ObjectWriter;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.ControllerRefManager;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.pod.PodControlWithExpectations;
import org.nakhoda.controllers.pod.PodOwnerLookup;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Keeps every ReplicaSet at its number of replicas, and every ReplicationController, which is the same in an older form. */
public final class ReplicaSetController<T extends HasMetadata> implements Reconciler<ObjectName> {
    private final ReplicatedKind<T> kind;
    private final Lister<T> sets;
    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final PodControl podControl;
    private final PodControlWithExpectations writes;
    private final InstantSource clock;

    private ReplicaSetController(
            ReplicatedKind<T> kind,
            Lister<T> sets,
            Lister<Pod> pods,
            KubernetesClient client,
            PodControl podControl,
            PodControlWithExpectations writes,
            InstantSource clock) {
        this.kind = kind;
        this.sets = sets;
        this.pods = pods;
        this.client = client;
        this.podControl = podControl;
        this.writes = writes;
        this.clock = clock;
    }

    public static List<ControllerRunner<ObjectName>> runners(ControllerContext context) {
        return List.of(
                runner(context, ReplicatedKind.REPLICA_SET), runner(context, ReplicatedKind.REPLICATION_CONTROLLER));
    }

    private static <T extends HasMetadata> ControllerRunner<ObjectName> runner(
            ControllerContext context, ReplicatedKind<T> kind) {
        KubernetesClient client = context.clientFor(kind.account());
        var sets = context.informers().of(kind.type());
        var pods = context.informers().of(Pod.class);
        ReplicaSetController<T> controller = new ReplicaSetController<>(
                kind,
                sets,
                pods,
                client,
                new PodControl(client, context.events(client, kind.account())),
                new PodControlWithExpectations(pods, kind.name(), context.clock()),
                context.clock());
        return context.runner(kind.queue(), controller)
                .fedBy(KeySource.ofSpecChanges(sets))
                .fedInBatchesBy(KeySource.of(sets))
                .fedInBatchesBy(KeySource.of(pods, PodOwnerLookup.keys(kind.name(), sets, set -> kind.toSet()
                        .apply(set)
                        .getSpec()
                        .getSelector())))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<ReplicaSet> found = sets.get(key).map(kind.toSet());
        if (found.isEmpty()) {
            writes.forget(key);
            return Result.done();
        }
        ReplicaSet set = found.get();
        boolean cacheIsCurrent = writes.areSeen(key);
        LabelSelector selector = Selectors.of(set.getSpec().getSelector());
        List<Pod> controlled = pods.controlledBy(set);
        List<Pod> active = claim(set, selector, controlled);
        long terminating = controlled.stream()
                .filter(pod -> OwnerReferences.isTerminating(pod) && !PodStatusAccessors.isFinished(pod))
                .filter(pod -> selector.matches(labels(pod)))
                .count();
        Optional<ReplicaFailure> failure = Optional.empty();
        KubernetesClientException refusal = null;
        if (cacheIsCurrent && !OwnerReferences.isTerminating(set)) {
            try {
                resize(key, set, active);
            } catch (KubernetesClientException e) {
                refusal = e;
                failure = Optional.of(
                        wanted(set) > active.size()
                                ? new ReplicaFailure("FailedCreate", PodControl.reason(e))
                                : new ReplicaFailure("FailedDelete", "unable to delete pods: " + PodControl.reason(e)));
            }
        }
        Instant now = clock.instant();
        writeStatus(set, ReplicaSetStatusCalculator.of(set, active, terminating, failure, now));
        if (refusal != null) {
            throw refusal;
        }
        return PodStatusAccessors.untilNextAvailable(active, ReplicaSetStatusCalculator.minReady(set), now)
                .map(Result::after)
                .orElse(Result.done());
    }

    private static int wanted(ReplicaSet set) {
        Integer replicas = set.getSpec().getReplicas();
        return replicas == null ? 1 : replicas;
    }

    private static Map<String, String> labels(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels == null ? Map.of() : labels;
    }

    /** Pods that have ended or are about to stay whose they are, so that they go with their owner. */
    private List<Pod> claim(ReplicaSet set, LabelSelector selector, List<Pod> controlled) {
        return ControllerRefManager.plan(
                        set,
                        selector,
                        controlled.stream().filter(PodStatusAccessors::isActive).toList(),
                        pods.orphansIn(set.getMetadata().getNamespace()),
                        PodStatusAccessors::isActive)
                .settle(set, client, ControllerRefManager.stillWanted(set, () -> client.resources(kind.type())
                        .inNamespace(set.getMetadata().getNamespace())
                        .withName(set.getMetadata().getName())
                        .get()));
    }

    private void resize(ObjectName key, ReplicaSet set, List<Pod> active) {
        List<Pod> siblings = active.size() > wanted(set) ? siblings(set) : List.of();
        ReplicaPlan plan = ReplicaPlan.of(wanted(set), active, siblings, clock.instant());
        if (plan.create() > 0) {
            writes.create(
                    key,
                    plan.create(),
                    i -> podControl.create(set, set.getSpec().getTemplate(), pod -> pod));
        } else {
            writes.delete(key, plan.delete(), victim -> podControl.delete(set, victim));
        }
    }

    /** Active pods of all sets of the same Deployment; a set of its own does not look at how crowded nodes are. */
    private List<Pod> siblings(ReplicaSet set) {
        return OwnerReferences.controllerOf(set)
                .map(owner -> sets.controlledBy(set.getMetadata().getNamespace(), owner.getUid()).stream()
                        .flatMap(sibling -> pods.controlledBy(sibling).stream())
                        .filter(PodStatusAccessors::isActive)
                        .toList())
                .orElse(List.of());
    }

    /** Compares what would be stored: not every kind has a field for all that is known. */
    private void writeStatus(ReplicaSet set, ReplicaSetStatus status) {
        T next = kind.fromSet()
                .apply(new ReplicaSetBuilder(set).withStatus(status).build());
        if (!StatusEquality.areEqual(client, kind.toSet().apply(next).getStatus(), set.getStatus())) {
            new ObjectWriter(client).updateStatus(next);
        }
    }
}
