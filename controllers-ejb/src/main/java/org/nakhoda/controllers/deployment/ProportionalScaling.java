package org.nakhoda.controllers.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A change of size alone. In the middle of an update it is shared out among the ReplicaSets in proportion, so that a
 * sudden need for more pods is not met by an untested version alone.
 */
final class ProportionalScaling {
    private ProportionalScaling() {}

    /** Whether the wanted number has changed since the ReplicaSets were last scaled. */
    static boolean isDue(Deployment deployment, List<ReplicaSet> all) {
        int wanted = ReplicaArithmetic.wanted(deployment);
        return ReplicaArithmetic.active(all).stream()
                .anyMatch(set -> RevisionAnnotations.number(set, RevisionAnnotations.DESIRED, wanted) != wanted);
    }

    /** Every set of the plan also learns for which size it was made, even if its own stays. */
    static List<ReplicaSetResize> plan(Deployment deployment, DeploymentReplicaSets generations) {
        int wanted = ReplicaArithmetic.wanted(deployment);
        Optional<ReplicaSet> only = onlyOneOrLatest(generations);
        if (only.isPresent()) {
            return List.of(new ReplicaSetResize(only.get(), wanted));
        }
        if (generations.current().filter(set -> isSaturated(deployment, set)).isPresent()) {
            return ReplicaArithmetic.active(generations.old()).stream()
                    .map(set -> new ReplicaSetResize(set, 0))
                    .toList();
        }
        return ReplicaArithmetic.isRolling(deployment) ? proportional(deployment, generations.all()) : List.of();
    }

    private static Optional<ReplicaSet> onlyOneOrLatest(DeploymentReplicaSets generations) {
        List<ReplicaSet> active = ReplicaArithmetic.active(generations.all());
        return switch (active.size()) {
            case 0 -> generations.current().or(() -> generations.old().stream().reduce((older, newer) -> newer));
            case 1 -> Optional.of(active.get(0));
            default -> Optional.empty();
        };
    }

    private static boolean isSaturated(Deployment deployment, ReplicaSet current) {
        int wanted = ReplicaArithmetic.wanted(deployment);
        return ReplicaArithmetic.wanted(current) == wanted
                && RevisionAnnotations.number(current, RevisionAnnotations.DESIRED, -1) == wanted
                && ReplicaArithmetic.available(current) == wanted;
    }

    private static List<ReplicaSetResize> proportional(Deployment deployment, List<ReplicaSet> all) {
        int wanted = ReplicaArithmetic.wanted(deployment);
        int allowed = wanted > 0 ? wanted + ReplicaArithmetic.maxSurge(deployment) : 0;
        int toAdd = allowed - ReplicaArithmetic.wanted(all);
        // the largest first; of equal ones the newest when growing, the oldest when shrinking
        Comparator<ReplicaSet> age =
                toAdd > 0 ? ReplicaArithmetic.OLDEST_FIRST.reversed() : ReplicaArithmetic.OLDEST_FIRST;
        List<ReplicaSet> bySize = ReplicaArithmetic.active(all).stream()
                .sorted(Comparator.<ReplicaSet>comparingInt(set -> -ReplicaArithmetic.wanted(set))
                        .thenComparing(age))
                .toList();
        List<ReplicaSetResize> plan = new ArrayList<>();
        int added = 0;
        for (ReplicaSet set : bySize) {
            int share = toAdd == added ? 0 : share(deployment, set, allowed, toAdd - added);
            added += share;
            plan.add(new ReplicaSetResize(set, ReplicaArithmetic.wanted(set) + share));
        }
        if (!plan.isEmpty() && toAdd != added) {
            ReplicaSetResize first = plan.get(0);
            plan.set(0, new ReplicaSetResize(first.set(), Math.max(0, first.size() + toAdd - added)));
        }
        return plan;
    }

    /** A set's part of a change, in proportion to its size when it was last scaled, within what is left. */
    private static int share(Deployment deployment, ReplicaSet set, int allowed, int left) {
        if (ReplicaArithmetic.wanted(deployment) == 0) {
            return -ReplicaArithmetic.wanted(set);
        }
        long before = RevisionAnnotations.number(set, RevisionAnnotations.MOST, 0);
        if (before == 0) {
            before = deployment.getStatus() == null
                    ? 0
                    : ReplicaArithmetic.orZero(deployment.getStatus().getReplicas());
        }
        if (before == 0) {
            return 0;
        }
        long size = Math.round((double) ReplicaArithmetic.wanted(set) * allowed / before);
        int share = (int) (size - ReplicaArithmetic.wanted(set));
        return left > 0 ? Math.min(share, left) : Math.max(share, left);
    }
}
