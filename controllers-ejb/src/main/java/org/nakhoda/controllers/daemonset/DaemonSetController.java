package org.nakhoda.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Selectors;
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
import org.nakhoda.controllers.revision.ControllerRevisionHistory;

/** Keeps a pod of every DaemonSet on every node that fits. */
public final class DaemonSetController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "daemon-set-controller";
    private static final int HISTORY = 10;

    private final Lister<DaemonSet> sets;
    private final Lister<Pod> pods;
    private final Lister<Node> nodes;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final PodControl podControl;
    private final PodControlWithExpectations writes;
    private final ControllerRevisionHistory history;
    private final FailedPodBackoff pace = new FailedPodBackoff();
    private final InstantSource clock;

    private DaemonSetController(
            ControllerContext context,
            Lister<DaemonSet> sets,
            Lister<Pod> pods,
            Lister<Node> nodes,
            KubernetesClient client,
            PodControlWithExpectations writes) {
        this.sets = sets;
        this.pods = pods;
        this.nodes = nodes;
        this.client = client;
        this.events = context.events(client, "daemonset-controller");
        this.podControl = new PodControl(client, events);
        this.writes = writes;
        this.history = new ControllerRevisionHistory(
                context.informers().of(ControllerRevision.class), client, DaemonSetPodFactory.HASH);
        this.clock = context.clock();
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var sets = context.informers().of(DaemonSet.class);
        var pods = context.informers().of(Pod.class);
        var nodes = context.informers().of(Node.class);
        PodControlWithExpectations writes = new PodControlWithExpectations(pods, "DaemonSet", context.clock());
        return context.runner(
                        "daemonset",
                        new DaemonSetController(context, sets, pods, nodes, context.clientFor(ACCOUNT), writes))
                .fedBy(KeySource.of(sets))
                .fedBy(KeySource.lookedUp(context.informers().of(ControllerRevision.class)))
                .fedBy(KeySource.of(nodes, node -> sets.stream().map(ObjectName::of)))
                .fedBy(KeySource.of(pods, PodOwnerLookup.keys("DaemonSet", sets, set -> set.getSpec()
                        .getSelector())))
                .workers(2)
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<DaemonSet> found = sets.get(key);
        if (found.isEmpty()) {
            writes.forget(key);
            return Result.done();
        }
        DaemonSet set = found.get();
        boolean cacheIsCurrent = writes.areSeen(key);
        LabelSelector selector = Selectors.of(set.getSpec().getSelector());
        if (selector.isEverything()) {
            events.warning(
                    set, "SelectingAll", "This daemon set is selecting all pods. A non-empty selector is required.");
            return Result.done();
        }
        if (OwnerReferences.isTerminating(set)) {
            return Result.done();
        }
        List<ControllerRevision> known = history.of(set, selector, stillWanted(set));
        String hash = history.ensure(set, set.getSpec().getTemplate(), known)
                .getMetadata()
                .getLabels()
                .get(DaemonSetPodFactory.HASH);
        Map<String, List<Pod>> byNode = byNode(set, selector);
        List<DaemonSetNodeState> sites = nodes.all().stream()
                .map(node -> DaemonSetNodeState.of(
                        set, node, byNode.getOrDefault(node.getMetadata().getName(), List.of())))
                .toList();
        RollingUpdateBudget budget = RollingUpdateBudget.of(
                set, (int) sites.stream().filter(DaemonSetNodeState::runs).count());
        Instant now = clock.instant();
        Result result = Result.done();
        KubernetesClientException refusal = null;
        if (cacheIsCurrent) {
            try {
                result = act(key, set, sites, strays(byNode, sites), hash, budget, now);
                forget(set, known, hash, byNode);
            } catch (KubernetesClientException e) {
                refusal = e;
            }
        }
        writeStatus(set, DaemonSetStatusCalculator.of(set, sites, hash, budget, now));
        if (refusal != null) {
            throw refusal;
        }
        return PodStatusAccessors.untilNextAvailable(
                        byNode.values().stream().flatMap(List::stream).toList(), budget.minReady(), now)
                .map(Result::after)
                .orElse(Result.done())
                .orSooner(result);
    }

    private BooleanSupplier stillWanted(DaemonSet set) {
        return ControllerRefManager.stillWanted(set, () -> client.resource(set).get());
    }

    private Map<String, List<Pod>> byNode(DaemonSet set, LabelSelector selector) {
        Map<String, List<Pod>> result = new HashMap<>();
        ControllerRefManager.plan(
                        set,
                        selector,
                        pods.controlledBy(set),
                        pods.orphansIn(set.getMetadata().getNamespace()),
                        pod -> true)
                .settle(set, client, stillWanted(set))
                .forEach(pod -> DaemonSetPodFactory.node(pod)
                        .ifPresent(node -> result.computeIfAbsent(node, name -> new ArrayList<>())
                                .add(pod)));
        return result;
    }

    private static List<Pod> strays(Map<String, List<Pod>> byNode, List<DaemonSetNodeState> sites) {
        Set<String> names = sites.stream().map(DaemonSetNodeState::node).collect(Collectors.toSet());
        return byNode.entrySet().stream()
                .filter(entry -> !names.contains(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream())
                .filter(pod -> !OwnerReferences.isTerminating(pod))
                .toList();
    }

    private Result act(
            ObjectName key,
            DaemonSet set,
            List<DaemonSetNodeState> sites,
            List<Pod> strays,
            String hash,
            RollingUpdateBudget budget,
            Instant now) {
        List<Duration> pauses = new ArrayList<>();
        DaemonSetPlan plan = DaemonSetPlan.upkeep(
                sites,
                strays,
                hash,
                budget,
                node -> {
                    Duration pause = pace.untilRetry(set.getMetadata().getUid() + "/" + hash + "/" + node, now);
                    if (!pause.isZero()) {
                        pauses.add(pause);
                    }
                    return pause.isZero();
                },
                now);
        if (plan.isNothing() && RollingUpdateBudget.isRolling(set)) {
            plan = DaemonSetPlan.update(sites, hash, budget, now);
        }
        List<String> places = plan.create();
        writes.write(
                key,
                places.size(),
                i -> podControl.create(
                        set,
                        set.getSpec().getTemplate(),
                        pod -> DaemonSetPodFactory.forNode(set, pod, hash, places.get(i))),
                plan.delete(),
                pod -> delete(set, pod));
        return pauses.stream().min(Duration::compareTo).map(Result::after).orElse(Result.done());
    }

    private boolean delete(DaemonSet set, Pod pod) {
        String which =
                pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName() + " on node "
                        + DaemonSetPodFactory.node(pod).orElse("");
        if (PodStatusAccessors.isFailed(pod)) {
            events.warning(set, "FailedDaemonPod", "Found failed daemon pod " + which + ", will try to kill it");
        } else if (PodStatusAccessors.isSucceeded(pod)) {
            events.normal(set, "SucceededDaemonPod", "Found succeeded daemon pod " + which + ", will try to delete it");
        }
        return podControl.delete(set, pod);
    }

    private void forget(DaemonSet set, List<ControllerRevision> known, String hash, Map<String, List<Pod>> byNode) {
        Set<String> hashes = byNode.values().stream()
                .flatMap(List::stream)
                .map(pod -> pod.getMetadata().getLabels().getOrDefault(DaemonSetPodFactory.HASH, ""))
                .collect(Collectors.toSet());
        hashes.add(hash);
        Set<String> used = known.stream()
                .filter(revision ->
                        hashes.contains(revision.getMetadata().getLabels().get(DaemonSetPodFactory.HASH)))
                .map(revision -> revision.getMetadata().getName())
                .collect(Collectors.toSet());
        // former templates that still have pods take their place in the history, too
        long stillUsed = known.stream()
                .filter(revision -> used.contains(revision.getMetadata().getName()))
                .filter(revision ->
                        !hash.equals(revision.getMetadata().getLabels().get(DaemonSetPodFactory.HASH)))
                .count();
        Integer limit = set.getSpec().getRevisionHistoryLimit();
        history.forget(known, used, (limit == null ? HISTORY : limit) - (int) stillUsed);
    }

    private void writeStatus(DaemonSet set, DaemonSetStatus status) {
        if (!StatusEquality.areEqual(client, status, set.getStatus())) {
            client.resource(new DaemonSetBuilder(set).withStatus(status).build())
                    .updateStatus();
        }
    }
}
