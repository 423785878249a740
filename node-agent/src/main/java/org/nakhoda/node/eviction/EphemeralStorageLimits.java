package org.nakhoda.node.eviction;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.Optional;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.stats.PodUsage;
import org.nakhoda.node.volume.EmptyDirs;

/** A pod's limits on local ephemeral storage. No kernel holds it to that. */
final class EphemeralStorageLimits {
    private static final String RESOURCE = "ephemeral-storage";

    /** @param signal as the kubelet counts it */
    record Breach(String signal, String message) {}

    private EphemeralStorageLimits() {}

    static boolean areStated(Pod pod) {
        return !ofPod(pod).isZero()
                || pod.getSpec().getVolumes().stream()
                        .anyMatch(volume -> !ofVolume(volume).isZero());
    }

    private static Quantity ofPod(Pod pod) {
        return PodResourceRequirements.of(pod.getSpec()).limits().get(RESOURCE);
    }

    /** In memory the size is that of a file system, which is full then. */
    private static Quantity ofVolume(Volume volume) {
        return volume.getEmptyDir() == null
                        || volume.getEmptyDir().getSizeLimit() == null
                        || !EmptyDirs.isOnDisk(volume.getEmptyDir())
                ? Quantity.ZERO
                : ResourceQuantities.of(volume.getEmptyDir().getSizeLimit());
    }

    private static boolean exceeds(long used, Quantity limit) {
        return !limit.isZero() && used > limit.value();
    }

    /** @return the kubelet's words for the first limit that is exceeded */
    static Optional<Breach> breach(PodUsage use) {
        for (Volume volume : use.pod().getSpec().getVolumes()) {
            if (exceeds(use.volumes().getOrDefault(volume.getName(), 0L), ofVolume(volume))) {
                return Optional.of(new Breach(
                        "emptydirfs.limit",
                        "Usage of EmptyDir volume \"" + volume.getName() + "\" exceeds the limit \"" + ofVolume(volume)
                                + "\". "));
            }
        }
        if (exceeds(use.disk(), ofPod(use.pod()))) {
            return Optional.of(new Breach(
                    "ephemeralpodfs.limit",
                    "Pod ephemeral local storage usage exceeds the total limit of containers " + ofPod(use.pod())
                            + ". "));
        }
        for (Container container : PodSpecs.allContainers(use.pod())) {
            Quantity limit =
                    PodResourceRequirements.requirements(container).limits().get(RESOURCE);
            if (exceeds(use.containerDisk().getOrDefault(container.getName(), 0L), limit)) {
                return Optional.of(new Breach(
                        "ephemeralcontainerfs.limit",
                        "Container " + container.getName() + " exceeded its local ephemeral storage limit \"" + limit
                                + "\". "));
            }
        }
        return Optional.empty();
    }
}
