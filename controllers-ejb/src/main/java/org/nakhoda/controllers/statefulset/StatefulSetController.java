package org.nakhoda.controllers.statefulset;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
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
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.client.write.WriteErrors;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.ControllerRefManager;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.pod.PodControlWithExpectations;
import org.nakhoda.controllers.pod.PodOwnerLookup;
import org.nakhoda.controllers.pod.PodStatusAccessors;
import org.nakhoda.controllers.revision.ControllerRevisionHistory;
import tools.jackson.databind.node.ObjectNode;

/** Keeps every StatefulSet's pods, each with its number and its claims. */
public final class StatefulSetController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "statefulset-controller";
    private static final int HISTORY = 10;

    /** How soon to look again for a claim that has to go first. */

    /** No backoff: while a pod waits for its former claim to go, each pass reads only caches. */
    private static final Duration CLAIM_PAUSE = Duration.ofSeconds(1);

    private final Lister<StatefulSet> sets;
    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final StatefulSetClaims claims;
    private final ControllerRevisionHistory history;
    private final PodControlWithExpectations writes;
    private final InstantSource clock;

    private StatefulSetController(
            ControllerContext context,
            Lister<StatefulSet> sets,
            Lister<Pod> pods,
            KubernetesClient client,
            PodControlWithExpectations writes) {
        this.sets = sets;
        this.pods = pods;
        this.client = client;
        this.events = context.events(client, ACCOUNT);
        this.claims = new StatefulSetClaims(context.informers().of(PersistentVolumeClaim.class), client, events);
        this.history = new ControllerRevisionHistory(
                context.informers().of(ControllerRevision.class), client, "controller.kubernetes.io/hash");
        this.writes = writes;
        this.clock = context.clock();
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var sets = context.informers().of(StatefulSet.class);
        var pods = context.informers().of(Pod.class);
        PodControlWithExpectations writes = new PodControlWithExpectations(pods, "StatefulSet", context.clock());
        return context.runner(
                        "statefulset",
                        new StatefulSetController(context, sets, pods, context.clientFor(ACCOUNT), writes))
                .fedBy(KeySource.of(sets))
                .fedBy(KeySource.lookedUp(context.informers().of(ControllerRevision.class)))
                .fedBy(KeySource.lookedUp(context.informers().of(PersistentVolumeClaim.class)))
                .fedBy(KeySource.of(pods, PodOwnerLookup.keys("StatefulSet", sets, set -> set.getSpec()
                        .getSelector())))
                .build();
    }

    /** What a set's pods are made from. */
    private record Revisions(List<ControllerRevision> all, ControllerRevision current, ControllerRevision update) {
        static String name(ControllerRevision revision) {
            return revision.getMetadata().getName();
        }
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<StatefulSet> found = sets.get(key);
        if (found.isEmpty()) {
            writes.forget(key);
            return Result.done();
        }
        StatefulSet set = found.get();
        LabelSelector selector = Selectors.of(set.getSpec().getSelector());
        boolean cacheIsCurrent = writes.areSeen(key);
        List<Pod> own = claim(set, selector);
        Revisions revisions = revisions(set, selector);
        Instant now = clock.instant();
        Result result = Result.done();
        KubernetesClientException refusal = null;
        if (!OwnerReferences.isTerminating(set) && cacheIsCurrent) {
            try {
                result = act(key, set, own, revisions, now);
            } catch (KubernetesClientException e) {
                refusal = e;
            }
        }
        writeStatus(set, own, revisions, now);
        if (refusal != null) {
            throw refusal;
        }
        return PodStatusAccessors.untilNextAvailable(own, StatefulSetPlan.minReady(set), now)
                .map(Result::after)
                .orElse(Result.done())
                .orSooner(result);
    }

    private List<Pod> claim(StatefulSet set, LabelSelector selector) {
        Ordinals ordinals = Ordinals.of(set);
        return ControllerRefManager.plan(
                        set,
                        selector,
                        pods.controlledBy(set),
                        pods.orphansIn(set.getMetadata().getNamespace()),
                        pod -> ordinals.of(pod).isPresent())
                .settle(set, client, stillWanted(set))
                .stream()
                .filter(pod -> ordinals.of(pod).isPresent())
                .toList();
    }

    private BooleanSupplier stillWanted(StatefulSet set) {
        return ControllerRefManager.stillWanted(set, () -> client.resource(set).get());
    }

    private Revisions revisions(StatefulSet set, LabelSelector selector) {
        List<ControllerRevision> known = history.of(set, selector, stillWanted(set));
        ControllerRevision update = OwnerReferences.isTerminating(set) && !known.isEmpty()
                ? known.get(known.size() - 1)
                : history.ensure(set, set.getSpec().getTemplate(), known);
        String current = set.getStatus() == null ? null : set.getStatus().getCurrentRevision();
        return new Revisions(
                known,
                known.stream()
                        .filter(revision -> Revisions.name(revision).equals(current))
                        .findFirst()
                        .orElse(update),
                update);
    }

    private Result act(ObjectName key, StatefulSet set, List<Pod> own, Revisions revisions, Instant now) {
        StatefulSetPlan plan = StatefulSetPlan.of(set, own, Revisions.name(revisions.update()), now);
        // a pod whose claims are not as they should be stays: with it would go the last occasion to settle them
        List<Pod> victims = new ArrayList<>(plan.delete());
        KubernetesClientException refusal = null;
        for (Pod pod : own) {
            try {
                tend(set, pod, plan.shrinks());
            } catch (KubernetesClientException e) {
                victims.remove(pod);
                refusal = e;
            }
        }
        List<Integer> possible = plan.create().stream()
                .filter(ordinal -> !claims.goWithFormerPod(set, ordinal))
                .toList();
        writes.write(
                key, possible.size(), i -> create(set, revisions, possible.get(i)), victims, pod -> delete(set, pod));
        forget(set, own, revisions);
        if (refusal != null) {
            throw refusal;
        }
        return possible.size() < plan.create().size() ? Result.after(CLAIM_PAUSE) : Result.done();
    }

    /**
     * Gives a pod back what it is to have: its claims while it waits for them, their owners, and the labels with its name.
     *
     * @param shrinks whether claims may be tied to pods that are too many: until then their data outlives them
     */
    private void tend(StatefulSet set, Pod pod, boolean shrinks) {
        Ordinals ordinals = Ordinals.of(set);
        int ordinal = ordinals.of(pod).orElseThrow();
        boolean kept = ordinals.wants(ordinal) && !OwnerReferences.isTerminating(pod);
        if (kept && PodStatusAccessors.isPending(pod)) {
            claims.ensure(set, ordinal);
        }
        boolean changed = (ordinals.wants(ordinal) || shrinks) && claims.settle(set, pod, ordinal);
        if (kept && StatefulSetPodFactory.lacksIdentity(pod)) {
            MergePatch.of(pod)
                    .metadata(metadata -> {
                        ObjectNode labels = metadata.putObject("labels");
                        StatefulSetPodFactory.identity(pod, ordinal).forEach(labels::put);
                    })
                    .send(client);
            changed = true;
        }
        if (changed && kept && !PodStatusAccessors.isPending(pod)) {
            events.normal(set, "SuccessfulUpdate", "Update " + subject(set, pod) + " successful");
        }
    }

    private void create(StatefulSet set, Revisions revisions, int ordinal) {
        boolean former = StatefulSetPlan.isRolling(set) && ordinal < StatefulSetPlan.partition(set);
        ControllerRevision revision = former ? revisions.current() : revisions.update();
        Pod wanted = StatefulSetPodFactory.pod(
                set,
                former ? history.template(revision) : set.getSpec().getTemplate(),
                Revisions.name(revision),
                ordinal);
        String subject = subject(set, wanted);
        try {
            claims.ensure(set, ordinal);
            client.resource(wanted).create();
            events.normal(set, "SuccessfulCreate", "Create " + subject + " successful");
        } catch (KubernetesClientException e) {
            if (!WriteErrors.isNameTaken(e) && !WriteErrors.isNamespaceTerminating(e)) {
                events.warning(set, "FailedCreate", "Create " + subject + " failed error: " + PodControl.reason(e));
            }
            throw e;
        }
    }

    private boolean delete(StatefulSet set, Pod pod) {
        try {
            boolean deleted = UidPreconditionDelete.plain().of(pod, client);
            if (deleted) {
                events.normal(set, "SuccessfulDelete", "Delete " + subject(set, pod) + " successful");
            }
            return deleted;
        } catch (KubernetesClientException e) {
            events.warning(
                    set, "FailedDelete", "Delete " + subject(set, pod) + " failed error: " + PodControl.reason(e));
            throw e;
        }
    }

    private static String subject(StatefulSet set, Pod pod) {
        return "Pod " + pod.getMetadata().getName() + " in StatefulSet "
                + set.getMetadata().getName();
    }

    private void forget(StatefulSet set, List<Pod> own, Revisions revisions) {
        Set<String> used =
                new HashSet<>(List.of(Revisions.name(revisions.current()), Revisions.name(revisions.update())));
        own.forEach(pod -> used.add(StatefulSetPodFactory.revision(pod)));
        Integer limit = set.getSpec().getRevisionHistoryLimit();
        history.forget(revisions.all(), used, limit == null ? HISTORY : limit);
    }

    private void writeStatus(StatefulSet set, List<Pod> own, Revisions revisions, Instant now) {
        StatefulSetStatus status = StatefulSetStatusCalculator.of(
                set, own, Revisions.name(revisions.current()), Revisions.name(revisions.update()), now);
        if (!StatusEquality.areEqual(client, status, set.getStatus())) {
            client.resource(new StatefulSetBuilder(set).withStatus(status).build())
                    .updateStatus();
        }
    }
}
