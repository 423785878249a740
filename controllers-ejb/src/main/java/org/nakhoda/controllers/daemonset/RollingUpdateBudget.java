package org.nakhoda.controllers.daemonset;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDaemonSet;
import java.time.Duration;
import org.nakhoda.client.meta.IntOrPercent;
import org.nakhoda.client.meta.IntOrPercent.Rounding;

/**
 * What an update of a DaemonSet may cost.
 *
 * @param surge on how many nodes the new pod may start beside the old one
 * @param unavailable on how many nodes there may be none that is available
 * @param minReady for how long a pod has to be ready before it counts
 */
record RollingUpdateBudget(int surge, int unavailable, Duration minReady) {
    /** @param nodes on how many nodes a pod is to be */
    static RollingUpdateBudget of(DaemonSet set, int nodes) {
        DaemonSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        // the figures stay behind when somebody turns to OnDelete
        RollingUpdateDaemonSet rolling = strategy == null || !isRolling(set) ? null : strategy.getRollingUpdate();
        int surge = rolling == null ? 0 : IntOrPercent.of(rolling.getMaxSurge(), nodes, Rounding.UP, 0);
        int unavailable = rolling == null ? 1 : IntOrPercent.of(rolling.getMaxUnavailable(), nodes, Rounding.UP, 1);
        Integer seconds = set.getSpec().getMinReadySeconds();
        return new RollingUpdateBudget(
                surge,
                surge == 0 && unavailable == 0 ? 1 : unavailable,
                Duration.ofSeconds(seconds == null ? 0 : seconds));
    }

    static boolean isRolling(DaemonSet set) {
        DaemonSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        return strategy == null || !"OnDelete".equals(strategy.getType());
    }
}
