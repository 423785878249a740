package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs;

/** Chooses the pods to evict for a critical pod for which no scheduler has made room. Pure. */
public final class CriticalPodPreemption {
    private static final Comparator<Pod> DEAREST_FIRST = Comparator.<Pod>comparingInt(
                    pod -> switch (PodResourceRequirements.qosClass(pod)) {
                        case GUARANTEED -> 0;
                        case BURSTABLE -> 1;
                        case BEST_EFFORT -> 2;
                    })
            .thenComparing(PodSpecs::priority, Comparator.reverseOrder());

    private CriticalPodPreemption() {}

    /**
     * @param refusal of the pod beside all the others
     * @param fitsBeside whether the node would take it with only these
     * @return none if that is of no use
     */
    public static List<Pod> victims(
            Pod pod, PodStatusInputs.Failure refusal, List<Pod> others, Predicate<List<Pod>> fitsBeside) {
        if (!PodSpecs.isCritical(pod) || !refusal.reason().startsWith("OutOf")) {
            return List.of();
        }
        Map<Boolean, List<Pod>> byFate = others.stream()
                .sorted(DEAREST_FIRST)
                .collect(Collectors.partitioningBy(other -> !PodSpecs.isStatic(other)
                        && (!PodSpecs.isCritical(other) || PodSpecs.priority(other) < PodSpecs.priority(pod))));
        List<Pod> staying = new ArrayList<>(byFate.get(false));
        if (!fitsBeside.test(staying)) {
            return List.of();
        }
        List<Pod> victims = new ArrayList<>();
        for (Pod other : byFate.get(true)) {
            staying.add(other);
            if (!fitsBeside.test(staying)) {
                victims.add(staying.remove(staying.size() - 1));
            }
        }
        return victims;
    }
}
