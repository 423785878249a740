package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.config.scheduler.PluginArguments;
import org.nakhoda.scheduler.framework.Extender;
import org.nakhoda.scheduler.framework.PostFilterPlugin;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.framework.PostFilterResult.Preemption;
import org.nakhoda.scheduler.framework.SchedulingAttempt;
import org.nakhoda.scheduler.framework.SchedulingDecision.Rejection;
import org.nakhoda.scheduler.framework.SchedulingDecision.Unschedulable;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.PodSelector;

/** Finds the node where pods of lower priority make room at the least harm. Budgets are kept where that can be done. */
public final class DefaultPreemption implements PostFilterPlugin {
    private static final Comparator<PodInfo> MOST_IMPORTANT_FIRST = Comparator.comparingInt(PodInfo::priority)
            .reversed()
            .thenComparing(PodInfo::started)
            .thenComparing(PodInfo::uid);

    private static final Comparator<Preemption> LEAST_HARM_FIRST = Comparator.comparingInt(Preemption::violations)
            .thenComparingInt(one -> one.victims().get(0).priority())
            // each counts for something, also with a priority below zero
            .thenComparingLong(one -> one.victims().stream()
                    .mapToLong(victim -> (long) victim.priority() - Integer.MIN_VALUE)
                    .sum())
            .thenComparingInt(one -> one.victims().size())
            .thenComparing(one -> one.victims().get(0).started(), Comparator.reverseOrder())
            .thenComparing(Preemption::node);

    private final PluginArguments.Preemption arguments;
    private final Function<String, List<PodDisruptionBudget>> budgets;
    private final List<Extender> extenders;

    /** @param budgets those of a namespace */
    public DefaultPreemption(
            PluginArguments.Preemption arguments,
            Function<String, List<PodDisruptionBudget>> budgets,
            List<Extender> extenders) {
        this.arguments = arguments;
        this.budgets = budgets;
        this.extenders = extenders;
    }

    @Override
    public PostFilterResult postFilter(SchedulingAttempt attempt, List<Rejection> rejections) {
        PodInfo pod = attempt.pod();
        if ("Never".equals(pod.spec().getPreemptionPolicy())) {
            return new PostFilterResult.None("preemption: not eligible due to preemptionPolicy=Never.", true);
        }
        List<NodeInfo> hopeful = rejections.stream()
                .filter(rejection -> !rejection.verdict().unresolvable())
                .map(rejection -> rejection.of().actual())
                .toList();
        if (awaitsVictims(attempt, hopeful)) {
            return new PostFilterResult.None(
                    "preemption: not eligible due to a terminating pod on the nominated node.", true);
        }
        List<String> reasons = new ArrayList<>(
                Collections.nCopies(rejections.size() - hopeful.size(), "Preemption is not helpful for scheduling"));
        List<Preemption> candidates = candidates(attempt, hopeful, reasons);
        if (candidates.isEmpty()) {
            String why =
                    Unschedulable.available(attempt.snapshot().nodes().size(), Unschedulable.counted(reasons.stream()));
            return new PostFilterResult.None("preemption: " + why, false);
        }
        for (Extender extender : extenders) {
            candidates = extender.preempt(pod, candidates, attempt.snapshot());
        }
        return candidates.stream()
                .filter(one -> !one.victims().isEmpty())
                .map(one -> new Preemption(
                        one.node(),
                        one.victims().stream().sorted(MOST_IMPORTANT_FIRST).toList(),
                        one.violations()))
                .min(LEAST_HARM_FIRST)
                .map(PostFilterResult.class::cast)
                .orElse(new PostFilterResult.None("preemption: no candidate node for preemption", true));
    }

    private static boolean awaitsVictims(SchedulingAttempt attempt, List<NodeInfo> hopeful) {
        return attempt
                .snapshot()
                .nominations()
                .of(attempt.pod())
                .flatMap(attempt.snapshot()::node)
                .filter(hopeful::contains)
                .stream()
                .flatMap(node -> node.pods().stream())
                .anyMatch(other -> other.life() == PodInfo.LifecycleState.PREEMPTED
                        && other.priority() < attempt.pod().priority());
    }

    /** @param reasons is told why nodes are none */
    private List<Preemption> candidates(SchedulingAttempt attempt, List<NodeInfo> hopeful, List<String> reasons) {
        int enough = Math.max(hopeful.size() * arguments.candidatesPercentage() / 100, arguments.candidates());
        Map<String, List<PodDisruptionBudget>> known = new HashMap<>();
        List<Preemption> found = new ArrayList<>();
        boolean harmless = false;
        long from = attempt.pod().uid().hashCode();
        for (int i = 0; i < hopeful.size() && !(harmless && found.size() >= enough); i++) {
            NodeInfo node = hopeful.get(Math.floorMod(from + i, hopeful.size()));
            Predicate<PodInfo> lower = other -> other.priority() < attempt.pod().priority();
            if (node.pods().stream().noneMatch(lower)) {
                reasons.add("No preemption victims found for incoming pod");
                continue;
            }
            NodeInfo emptied = node.without(lower);
            Optional<Rejection> still = attempt.judge(emptied);
            if (still.isPresent()) {
                reasons.addAll(still.get().reasons());
                continue;
            }
            List<PodInfo> weaker = node.pods().stream()
                    .filter(lower)
                    .sorted(MOST_IMPORTANT_FIRST)
                    .toList();
            Preemption one = spare(attempt, emptied, weaker, guarded(weaker, known));
            if (one.victims().isEmpty()) {
                // only an extender has refused it
                reasons.add("No preemption victims found for incoming pod");
            } else {
                found.add(one);
                harmless |= one.violations() == 0;
            }
        }
        return found;
    }

    /** Puts the pods back one by one, those first that a budget guards; who would keep the pod out is a victim. */
    private static Preemption spare(
            SchedulingAttempt attempt, NodeInfo emptied, List<PodInfo> weaker, Set<String> guarded) {
        List<PodInfo> victims = new ArrayList<>();
        NodeInfo node = emptied;
        for (PodInfo other : weaker.stream()
                .sorted(Comparator.comparing(one -> !guarded.contains(one.uid())))
                .toList()) {
            NodeInfo fuller = node.with(List.of(other));
            if (attempt.judge(fuller).isPresent()) {
                victims.add(other);
            } else {
                node = fuller;
            }
        }
        int violations = (int) victims.stream()
                .filter(victim -> guarded.contains(victim.uid()))
                .count();
        return new Preemption(node.name(), victims, violations);
    }

    /** The uids of those that would break a budget if all went, in their order. */
    private Set<String> guarded(List<PodInfo> pods, Map<String, List<PodDisruptionBudget>> known) {
        Map<ObjectName, Integer> taken = new HashMap<>();
        Set<String> guarded = new HashSet<>();
        for (PodInfo pod : pods) {
            for (PodDisruptionBudget budget : known.computeIfAbsent(pod.namespace(), budgets)) {
                var selector = PodSelector.selector(budget.getSpec().getSelector());
                var status = Objects.requireNonNullElseGet(budget.getStatus(), PodDisruptionBudgetStatus::new);
                if (!selector.isEverything()
                        && selector.matches(pod.labels())
                        && !status.getDisruptedPods().containsKey(pod.name())
                        && taken.merge(ObjectName.of(budget), 1, Integer::sum)
                                > Objects.requireNonNullElse(status.getDisruptionsAllowed(), 0)) {
                    guarded.add(pod.uid());
                }
            }
        }
        return guarded;
    }
}
