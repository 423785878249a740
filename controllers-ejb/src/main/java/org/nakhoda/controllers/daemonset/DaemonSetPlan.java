package org.nakhoda.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * What brings a DaemonSet's pods closer to one on every node.
 *
 * @param create the nodes that are to get a pod
 * @param delete the pods that are to go
 */
record DaemonSetPlan(List<String> create, List<Pod> delete) {
    /** No more creations or deletions than this in one go; the next run does the rest. */
    private static final int BURST = 250;

    private DaemonSetPlan() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    boolean isNothing() {
        return create.isEmpty() && delete.isEmpty();
    }

    private DaemonSetPlan limited() {
        return new DaemonSetPlan(
                create.stream().limit(BURST).toList(),
                delete.stream().limit(BURST).toList());
    }

    /**
     * Missing pods are made and ended ones made room for; doubles, and pods on nodes that do not fit, go.
     *
     * @param strays pods for nodes that are gone
     * @param mayRetry whether the failed pod of this node may be replaced yet
     */
    static DaemonSetPlan upkeep(
            List<DaemonSetNodeState> sites,
            List<Pod> strays,
            String hash,
            RollingUpdateBudget budget,
            Predicate<String> mayRetry,
            Instant now) {
        DaemonSetPlan plan = new DaemonSetPlan();
        for (DaemonSetNodeState site : sites) {
            if (!site.stays()) {
                plan.delete.addAll(site.present());
            } else if (site.pods().isEmpty()) {
                if (site.runs()) {
                    plan.create.add(site.node());
                }
            } else {
                site.present().stream()
                        .filter(PodStatusAccessors::isFinished)
                        .filter(pod -> PodStatusAccessors.isSucceeded(pod) || mayRetry.test(site.node()))
                        .forEach(plan.delete::add);
                plan.oneOrTwo(site, hash, budget, now);
            }
        }
        strays.stream().filter(pod -> !PodStatusAccessors.isScheduled(pod)).forEach(plan.delete::add);
        return plan.limited();
    }

    /** One pod a node; two while a new one starts beside an old one. */
    private void oneOrTwo(DaemonSetNodeState site, String hash, RollingUpdateBudget budget, Instant now) {
        List<Pod> alive = site.alive();
        if (budget.surge() == 0) {
            alive.stream().skip(1).forEach(delete::add);
            return;
        }
        if (alive.isEmpty() && site.runs()) {
            create.add(site.node());
        }
        List<Pod> fresh = alive.stream()
                .filter(pod -> DaemonSetPodFactory.isOf(pod, hash))
                .toList();
        List<Pod> old = alive.stream()
                .filter(pod -> !DaemonSetPodFactory.isOf(pod, hash))
                .toList();
        fresh.stream().skip(1).forEach(delete::add);
        old.stream().skip(1).forEach(delete::add);
        if (!fresh.isEmpty()
                && !old.isEmpty()
                && (!PodStatusAccessors.isReady(old.get(0))
                        || PodStatusAccessors.isAvailable(fresh.get(0), budget.minReady(), now))) {
            delete.add(old.get(0));
        }
    }

    /** Pods of a former template are replaced, those that are of no use first, and others as far as the budget goes. */
    static DaemonSetPlan update(List<DaemonSetNodeState> sites, String hash, RollingUpdateBudget budget, Instant now) {
        return (budget.surge() == 0 ? replacing(sites, hash, budget, now) : surging(sites, hash, budget, now))
                .limited();
    }

    private static Optional<Pod> old(DaemonSetNodeState site, String hash) {
        List<Pod> present = site.present();
        return present.size() == 1 && !DaemonSetPodFactory.isOf(present.get(0), hash)
                ? Optional.of(present.get(0))
                : Optional.empty();
    }

    private static DaemonSetPlan replacing(
            List<DaemonSetNodeState> sites, String hash, RollingUpdateBudget budget, Instant now) {
        DaemonSetPlan plan = new DaemonSetPlan();
        List<Pod> working = new ArrayList<>();
        int unavailable = 0;
        for (DaemonSetNodeState site : sites) {
            if (site.pods().isEmpty()) {
                continue;
            }
            boolean available = site.present().size() == 1
                    && PodStatusAccessors.isAvailable(site.present().get(0), budget.minReady(), now);
            unavailable += available ? 0 : 1;
            old(site, hash).ifPresent(pod -> (available ? working : plan.delete).add(pod));
        }
        working.stream().limit(Math.max(0, budget.unavailable() - unavailable)).forEach(plan.delete::add);
        return plan;
    }

    private static DaemonSetPlan surging(
            List<DaemonSetNodeState> sites, String hash, RollingUpdateBudget budget, Instant now) {
        DaemonSetPlan plan = new DaemonSetPlan();
        List<String> working = new ArrayList<>();
        List<Pod> homeless = new ArrayList<>();
        int doubled = 0;
        int available = 0;
        for (DaemonSetNodeState site : sites) {
            boolean works = site.present().stream()
                    .anyMatch(pod -> PodStatusAccessors.isAvailable(pod, budget.minReady(), now));
            available += works ? 1 : 0;
            doubled += site.present().size() > 1 ? 1 : 0;
            Optional<Pod> old = old(site, hash);
            if (old.isPresent() && site.runs()) {
                (works ? working : plan.create).add(site.node());
            } else {
                old.ifPresent(pod -> (works ? homeless : plan.delete).add(pod));
            }
        }
        working.stream().limit(Math.max(0, budget.surge() - doubled)).forEach(plan.create::add);
        // on nodes that take no new pod an old one goes when there are enough elsewhere
        long wanted = sites.stream().filter(DaemonSetNodeState::runs).count();
        homeless.stream().limit(Math.max(0, available - wanted)).forEach(plan.delete::add);
        return plan;
    }
}
