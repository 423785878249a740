package org.nakhoda.controllers.statefulset;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nakhoda.client.meta.IntOrPercent;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * What brings a StatefulSet's pods a step closer to what is wanted. Missing pods come first, then pods that are too many go,
 * and only when all is well one pod at a time changes to a new template. An ordered set does one thing at a time and waits
 * until it is done.
 *
 * @param create the numbers of pods to be made, lowest first
 * @param delete the pods to be removed
 * @param shrinks whether it is the turn of the pods that are too many, and of their claims
 */
record StatefulSetPlan(List<Integer> create, List<Pod> delete, boolean shrinks) {
    private static final StatefulSetPlan NOTHING = new StatefulSetPlan(List.of(), List.of());

    private StatefulSetPlan(List<Integer> create, List<Pod> delete) {
        this(create, delete, false);
    }

    /**
     * @param pods the set's own
     * @param revision the name of the newest template's revision
     */
    static StatefulSetPlan of(StatefulSet set, List<Pod> pods, String revision, Instant now) {
        return new Planner(set, revision, now).plan(pods);
    }

    static Duration minReady(StatefulSet set) {
        Integer seconds = set.getSpec().getMinReadySeconds();
        return Duration.ofSeconds(seconds == null ? 0 : seconds);
    }

    /** The lowest number that gets the newest template; pods below it keep, and come back with, the one before. */
    static int partition(StatefulSet set) {
        StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        Integer partition = strategy == null || strategy.getRollingUpdate() == null
                ? null
                : strategy.getRollingUpdate().getPartition();
        return Ordinals.of(set).first() + (partition == null ? 0 : partition);
    }

    static boolean isRolling(StatefulSet set) {
        StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        return strategy == null || !"OnDelete".equals(strategy.getType());
    }

    /** The circumstances in which a plan is made. */
    private record Planner(StatefulSet set, String revision, Instant now) {
        StatefulSetPlan plan(List<Pod> pods) {
            Ordinals ordinals = Ordinals.of(set);
            NavigableMap<Integer, Pod> kept = new TreeMap<>();
            NavigableMap<Integer, Pod> surplus = new TreeMap<>();
            for (Pod pod : pods) {
                ordinals.of(pod).ifPresent(ordinal -> (ordinals.wants(ordinal) ? kept : surplus).put(ordinal, pod));
            }
            if ("Parallel".equals(set.getSpec().getPodManagementPolicy())) {
                return allAtOnce(ordinals, kept, surplus);
            }
            return nextRepair(ordinals, kept)
                    .orElseGet(() -> surplus.isEmpty()
                            ? new StatefulSetPlan(List.of(), outdated(ordinals, kept))
                            : oneLess(surplus));
        }

        private boolean isAvailable(Pod pod) {
            return !OwnerReferences.isTerminating(pod) && PodStatusAccessors.isAvailable(pod, minReady(set), now);
        }

        /** The first pod that is not as it should be decides: it is made, made room for, or waited for. */
        private Optional<StatefulSetPlan> nextRepair(Ordinals ordinals, NavigableMap<Integer, Pod> kept) {
            for (int ordinal = ordinals.first(); ordinal < ordinals.end(); ordinal++) {
                Pod pod = kept.get(ordinal);
                if (pod == null) {
                    return Optional.of(new StatefulSetPlan(List.of(ordinal), List.of()));
                }
                if (PodStatusAccessors.isFinished(pod) && !OwnerReferences.isTerminating(pod)) {
                    return Optional.of(new StatefulSetPlan(List.of(), List.of(pod)));
                }
                if (!isAvailable(pod)) {
                    return Optional.of(NOTHING);
                }
            }
            return Optional.empty();
        }

        /** Only the change to a new template is limited here, too. */
        private StatefulSetPlan allAtOnce(
                Ordinals ordinals, NavigableMap<Integer, Pod> kept, NavigableMap<Integer, Pod> surplus) {
            List<Integer> missing = IntStream.range(ordinals.first(), ordinals.end())
                    .filter(ordinal -> !kept.containsKey(ordinal))
                    .boxed()
                    .toList();
            Stream<Pod> finished = kept.values().stream().filter(PodStatusAccessors::isFinished);
            return new StatefulSetPlan(
                    missing,
                    Stream.of(finished, surplus.descendingMap().values().stream(), outdated(ordinals, kept).stream())
                            .flatMap(pods -> pods)
                            .filter(pod -> !OwnerReferences.isTerminating(pod))
                            .distinct()
                            .toList(),
                    true);
        }

        /** The last pod goes, unless one below it is not well: then its loss might be one too many. */
        private StatefulSetPlan oneLess(NavigableMap<Integer, Pod> surplus) {
            Pod last = surplus.lastEntry().getValue();
            Optional<Pod> firstUnavailable =
                    surplus.values().stream().filter(pod -> !isAvailable(pod)).findFirst();
            boolean wait = OwnerReferences.isTerminating(last)
                    || !isAvailable(last)
                            && firstUnavailable.filter(last::equals).isEmpty();
            return new StatefulSetPlan(List.of(), wait ? List.of() : List.of(last), true);
        }

        /** From the last pod down, those with another template: all that are unavailable anyway, and others as far as the budget allows. */
        private List<Pod> outdated(Ordinals ordinals, NavigableMap<Integer, Pod> kept) {
            if (!isRolling(set)) {
                return List.of();
            }
            int replicas = ordinals.end() - ordinals.first();
            long budget = maxUnavailable(replicas)
                    - (replicas
                            - kept.values().stream().filter(this::isAvailable).count());
            List<Pod> outdated = new ArrayList<>();
            for (Pod pod : kept.tailMap(partition(set), true).descendingMap().values()) {
                if (!revision.equals(StatefulSetPodFactory.revision(pod))
                        && !OwnerReferences.isTerminating(pod)
                        && (!isAvailable(pod) || budget-- > 0)) {
                    outdated.add(pod);
                }
            }
            return outdated;
        }

        private int maxUnavailable(int replicas) {
            StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
            IntOrString limit = strategy == null || strategy.getRollingUpdate() == null
                    ? null
                    : strategy.getRollingUpdate().getMaxUnavailable();
            return Math.max(1, IntOrPercent.of(limit, replicas, IntOrPercent.Rounding.DOWN, 1));
        }
    }
}
