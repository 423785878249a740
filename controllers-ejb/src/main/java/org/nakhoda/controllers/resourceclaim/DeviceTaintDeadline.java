package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceToleration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.nakhoda.client.meta.Timestamps;

/** How long a pod may use a device that has NoExecute taints. */
final class DeviceTaintDeadline {
    static final String NO_EXECUTE = "NoExecute";

    private DeviceTaintDeadline() {}

    /**
     * @param tolerations that the device was allocated with
     * @param seen when the taints were first seen, for those that don't say when they were added
     * @return empty if for ever
     */
    static Optional<Instant> end(List<DeviceToleration> tolerations, List<DeviceTaint> taints, Instant seen) {
        return taints.stream()
                .filter(taint -> NO_EXECUTE.equals(taint.getEffect()))
                .flatMap(taint -> end(tolerations, taint, seen).stream())
                .min(Instant::compareTo);
    }

    private static Optional<Instant> end(List<DeviceToleration> tolerations, DeviceTaint taint, Instant seen) {
        List<DeviceToleration> fitting = tolerations.stream()
                .filter(toleration -> tolerates(toleration, taint))
                .toList();
        if (fitting.stream().anyMatch(toleration -> toleration.getTolerationSeconds() == null)) {
            return Optional.empty();
        }
        long seconds = fitting.stream()
                .mapToLong(toleration -> Math.max(0, toleration.getTolerationSeconds()))
                .min()
                .orElse(0);
        return Optional.of(Timestamps.parse(taint.getTimeAdded()).orElse(seen).plus(Timestamps.bounded(seconds)));
    }

    private static boolean tolerates(DeviceToleration toleration, DeviceTaint taint) {
        return (isAny(toleration.getEffect()) || toleration.getEffect().equals(taint.getEffect()))
                && (isAny(toleration.getKey()) || toleration.getKey().equals(taint.getKey()))
                && ("Exists".equals(toleration.getOperator())
                        || Objects.toString(toleration.getValue(), "").equals(Objects.toString(taint.getValue(), "")));
    }

    private static boolean isAny(String text) {
        return text == null || text.isEmpty();
    }
}
