package org.nakhoda.controllers.disruption;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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
import org.nakhoda.controllers.scale.GoSelectorFormat;
import org.nakhoda.controllers.scale.ScaleClient;

/** Tells in each PodDisruptionBudget how many of its pods may be evicted now. */
public final class DisruptionController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "disruption-controller";

    private final Lister<PodDisruptionBudget> budgets;
    private final Lister<Pod> pods;
    private final ExpectedPodCount wanted;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final InstantSource clock;

    /** The uids of each budget's pods of which it has been told that they have others, too. */
    private final Map<ObjectName, Set<String>> contested = new ConcurrentHashMap<>();

    DisruptionController(
            Lister<PodDisruptionBudget> budgets,
            Lister<Pod> pods,
            ExpectedPodCount wanted,
            KubernetesClient client,
            EventRecorder events,
            InstantSource clock) {
        this.budgets = budgets;
        this.pods = pods;
        this.wanted = wanted;
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var budgets = context.informers().of(PodDisruptionBudget.class);
        var pods = context.informers().of(Pod.class);
        KubernetesClient client = context.clientFor(ACCOUNT);
        ExpectedPodCount wanted = new ExpectedPodCount(
                context.informers().of(Deployment.class),
                context.informers().of(ReplicaSet.class),
                new ScaleClient(client));
        EventRecorder events = context.events(client, "controllermanager");
        return context.runner(
                        "disruption", new DisruptionController(budgets, pods, wanted, client, events, context.clock()))
                .fedBy(KeySource.of(budgets))
                .fedBy(KeySource.lookedUp(context.informers().of(Deployment.class)))
                .fedBy(KeySource.lookedUp(context.informers().of(ReplicaSet.class)))
                .fedBy(KeySource.of(
                        pods,
                        pod -> budgetsOf(
                                pod, budgets.inNamespace(pod.getMetadata().getNamespace()))))
                .build();
    }

    private static Stream<ObjectName> budgetsOf(Pod pod, List<PodDisruptionBudget> budgets) {
        return budgets.stream()
                .filter(budget -> selects(Selectors.of(budget.getSpec().getSelector()), pod))
                .map(ObjectName::of);
    }

    private static boolean selects(LabelSelector selector, Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return selector.matches(labels == null ? Map.of() : labels);
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<PodDisruptionBudget> found = budgets.get(key);
        if (found.isEmpty()) {
            contested.remove(key);
            return Result.done();
        }
        PodDisruptionBudget budget = found.get();
        LabelSelector selector = Selectors.of(budget.getSpec().getSelector());
        List<Pod> selected = pods.inNamespace(key.namespace()).stream()
                .filter(pod -> selects(selector, pod))
                .toList();
        tellContested(key, selected);
        if (selected.isEmpty()) {
            events.normal(budget, "NoPods", "No matching pods found");
        }
        Instant now = clock.instant();
        PodDisruptionBudgetStatus status;
        try {
            status = DisruptionBudgetStatusCalculator.of(budget, selected, expected(budget, selected), now);
            DisruptionBudgetStatusCalculator.stayed(budget, selected, now)
                    .forEach(pod -> events.warning(
                            pod, "NotDeleted", "Pod was expected by PDB " + key + " to be deleted but it wasn't"));
        } catch (ExpectedPodCount.UnknownCountException e) {
            events.warning(
                    budget,
                    "CalculateExpectedPodCountFailed",
                    "Failed to calculate the number of expected pods: " + e.getMessage());
            status = DisruptionBudgetStatusCalculator.unknown(budget, e.getMessage(), now);
        }
        if (!StatusEquality.areEqual(client, status, budget.getStatus())) {
            client.resource(new PodDisruptionBudgetBuilder(budget)
                            .withStatus(status)
                            .build())
                    .updateStatus();
        }
        return DisruptionBudgetStatusCalculator.untilRecount(status, now)
                .map(Result::after)
                .orElse(Result.done());
    }

    /** Nobody can evict a pod that has two budgets, and its owner should know before somebody has to. */
    private void tellContested(ObjectName key, List<Pod> selected) {
        List<PodDisruptionBudget> others = budgets.inNamespace(key.namespace()).stream()
                .filter(other -> !ObjectName.of(other).equals(key))
                .toList();
        Set<String> uids = new HashSet<>();
        Set<String> told = contested.getOrDefault(key, Set.of());
        for (Pod pod : selected) {
            List<ObjectName> rivals = budgetsOf(pod, others).sorted().toList();
            // the first one speaks for all of them
            if (!rivals.isEmpty() && key.compareTo(rivals.get(0)) < 0) {
                uids.add(pod.getMetadata().getUid());
                if (!told.contains(pod.getMetadata().getUid())) {
                    events.warning(
                            pod,
                            "MultiplePodDisruptionBudgets",
                            "Pod \"" + key.namespace() + "\"/\""
                                    + pod.getMetadata().getName()
                                    + "\" matches multiple PodDisruptionBudgets.  Chose \"" + key.name()
                                    + "\" arbitrarily.");
                }
            }
        }
        contested.put(key, uids);
    }

    private int expected(PodDisruptionBudget budget, List<Pod> selected) throws ExpectedPodCount.UnknownCountException {
        if (!DisruptionBudgetStatusCalculator.isShare(budget)) {
            return selected.size();
        }
        int sum = wanted.of(selected);
        if (selected.stream().anyMatch(pod -> OwnerReferences.controllerOf(pod).isEmpty())) {
            events.warning(
                    budget,
                    "UnmanagedPods",
                    "Pods selected by this PodDisruptionBudget (selector: "
                            + GoSelectorFormat.of(budget.getSpec().getSelector())
                            + ") were found to be unmanaged. As a result, the status of the PDB cannot be calculated"
                            + " correctly, which may result in undefined behavior. To account for these pods please set"
                            + " \".spec.minAvailable\" field of the PDB to an integer value.");
        }
        return sum;
    }
}
