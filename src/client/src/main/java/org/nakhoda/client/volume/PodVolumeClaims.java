package org.nakhoda.client.volume;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.client.queue.ObjectName;

/** The claims that a pod uses: those that it names, and those that are made for it alone. */
public final class PodVolumeClaims {
    /** A name for an informer's index of pods by {@link #indexValues}. */
    public static final String INDEX = "claim";

    /** @param ephemeral whether the claim is made for the pod, and goes with it */
    public record Use(ObjectName claim, boolean ephemeral) {}

    private PodVolumeClaims() {}

    public static List<Use> of(Pod pod) {
        List<Use> uses = new ArrayList<>();
        if (pod.getSpec().getVolumes() == null) {
            return uses;
        }
        for (Volume volume : pod.getSpec().getVolumes()) {
            String namespace = pod.getMetadata().getNamespace();
            if (volume.getPersistentVolumeClaim() != null) {
                String name = volume.getPersistentVolumeClaim().getClaimName();
                uses.add(new Use(new ObjectName(namespace, name), false));
            } else if (volume.getEphemeral() != null) {
                uses.add(new Use(new ObjectName(namespace, ephemeralName(pod, volume)), true));
            }
        }
        return uses;
    }

    public static List<String> indexValues(Pod pod) {
        return of(pod).stream().map(use -> use.claim().toString()).toList();
    }

    /** The name of the claim that is made for a generic ephemeral volume. */
    public static String ephemeralName(Pod pod, Volume volume) {
        return pod.getMetadata().getName() + "-" + volume.getName();
    }
}
