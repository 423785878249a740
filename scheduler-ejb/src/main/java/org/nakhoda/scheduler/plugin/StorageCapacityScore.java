package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.config.scheduler.UtilizationShape;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/**
 * Scores a node by how much of its storage a pod's unbound claims would use, averaged over their storage classes. If any claim gets an
 * existing volume, only those volumes count; otherwise the capacity that the drivers report does.
 */
final class StorageCapacityScore {
    private StorageCapacityScore() {}

    static long of(PodVolumeRequirements needs, NodeInfo node, UtilizationShape shape) {
        List<ClaimBindingChoice> choices = needs.choose(node);
        boolean existing = choices.stream().anyMatch(choice -> choice.volume().isPresent());
        Map<String, Double> requested = new HashMap<>();
        Map<String, Double> capacity = new HashMap<>();
        for (int i = 0; i < choices.size(); i++) {
            UnboundClaim claim = needs.open().get(i);
            String storageClass = claim.storageClass().getMetadata().getName();
            Optional<Double> available = existing
                    ? choices.get(i)
                            .volume()
                            .map(volume -> (double)
                                    ResourceQuantities.of(volume.getSpec().getCapacity())
                                            .get("storage")
                                            .value())
                    : claim.room(node).map(CSIStorageCapacity::getCapacity).map(size ->
                            (double) ResourceQuantities.of(size).value());
            available.ifPresent(bytes -> {
                requested.merge(storageClass, (double) claim.size().value(), Double::sum);
                // new volumes of one class share its capacity
                capacity.merge(storageClass, bytes, existing ? Double::sum : Math::max);
            });
        }
        return Math.round(requested.keySet().stream()
                .mapToLong(
                        storageClass -> shape.score(percent(requested.get(storageClass), capacity.get(storageClass))))
                .average()
                .orElse(0));
    }

    private static int percent(double requested, double capacity) {
        return requested >= capacity ? 100 : (int) (100 * requested / capacity);
    }
}
