package org.nakhoda.controllers.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.ArrayList;
import java.util.List;

/**
 * The next step from old ReplicaSets to the current one: never more pods than wanted plus {@code maxSurge}, never fewer
 * available ones than wanted less {@code maxUnavailable}. Pure; each step waits for what the last one did to show.
 */
final class RollingUpdatePlanner {
    private RollingUpdatePlanner() {}

    /** The size that the current set is to have now, whether it exists already or not. */
    static int currentSize(Deployment deployment, List<ReplicaSet> all, int currentSize) {
        int wanted = ReplicaArithmetic.wanted(deployment);
        if (!ReplicaArithmetic.isRolling(deployment) || currentSize >= wanted) {
            return wanted;
        }
        int room = wanted + ReplicaArithmetic.maxSurge(deployment) - ReplicaArithmetic.wanted(all);
        return room <= 0 ? currentSize : currentSize + Math.min(room, wanted - currentSize);
    }

    /** How far the old sets may shrink now: unhealthy pods first, then as many as availability allows. */
    static List<ReplicaSetResize> shrinkOld(Deployment deployment, DeploymentReplicaSets generations) {
        ReplicaSet current = generations.current().orElseThrow();
        List<ReplicaSet> old = generations.old();
        if (ReplicaArithmetic.wanted(old) == 0) {
            return List.of();
        }
        List<ReplicaSet> all = generations.all();
        int leastAvailable = ReplicaArithmetic.wanted(deployment) - ReplicaArithmetic.maxUnavailable(deployment);
        int currentUnavailable = ReplicaArithmetic.wanted(current) - ReplicaArithmetic.available(current);
        int most = ReplicaArithmetic.wanted(all) - leastAvailable - currentUnavailable;
        if (most <= 0) {
            return List.of();
        }
        int[] sizes = old.stream().mapToInt(ReplicaArithmetic::wanted).toArray();
        removeUnhealthy(old, sizes, most);
        removeAvailable(sizes, ReplicaArithmetic.available(all) - leastAvailable);
        List<ReplicaSetResize> plan = new ArrayList<>();
        for (int i = 0; i < sizes.length; i++) {
            if (sizes[i] != ReplicaArithmetic.wanted(old.get(i))) {
                plan.add(new ReplicaSetResize(old.get(i), sizes[i]));
            }
        }
        return plan;
    }

    /** Pods that serve nobody cost no availability. */
    private static void removeUnhealthy(List<ReplicaSet> old, int[] sizes, int most) {
        int left = most;
        for (int i = 0; i < sizes.length && left > 0; i++) {
            int unhealthy = sizes[i] - ReplicaArithmetic.available(old.get(i));
            int fewer = Math.max(0, Math.min(left, Math.min(unhealthy, sizes[i])));
            sizes[i] -= fewer;
            left -= fewer;
        }
    }

    private static void removeAvailable(int[] sizes, int spare) {
        int left = spare;
        for (int i = 0; i < sizes.length && left > 0; i++) {
            int fewer = Math.min(left, sizes[i]);
            sizes[i] -= fewer;
            left -= fewer;
        }
    }
}
