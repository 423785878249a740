package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * The pods of a workload by what is known of their use. Pods that have failed or are to go are in no group.
 *
 * @param measured what those pods use whose measure counts, in thousandths
 * @param unready pods that do not do their share yet, so that their measure means nothing
 * @param missing pods without a measure
 */
record PodsByMetricState(Map<String, Long> measured, Set<String> unready, Set<String> missing) {
    /** For so long after its start a pod's use of CPU time may be that of starting. */
    private static final Duration START = Duration.ofMinutes(5);

    /** A pod that stopped being ready so soon after its start has never been ready. */
    private static final Duration FIRST_STATE = Duration.ofSeconds(30);

    /** @param cpu whether CPU time is measured, of which pods use much while they start */
    static PodsByMetricState of(Collection<Pod> pods, Map<String, PodMetric> samples, boolean cpu, Instant now) {
        PodsByMetricState groups = new PodsByMetricState(new HashMap<>(), new HashSet<>(), new HashSet<>());
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            PodMetric sample = samples.get(name);
            if (OwnerReferences.isTerminating(pod) || PodStatusAccessors.isFailed(pod)) {
                continue;
            }
            if (PodStatusAccessors.phase(pod).equals("Pending")) {
                groups.unready.add(name);
            } else if (sample == null) {
                groups.missing.add(name);
            } else if (cpu && isStarting(pod, sample, now)) {
                groups.unready.add(name);
            } else {
                groups.measured.put(name, sample.milli());
            }
        }
        return groups;
    }

    private static boolean isStarting(Pod pod, PodMetric sample, Instant now) {
        Optional<PodCondition> ready = PodStatusAccessors.condition(pod, "Ready");
        Optional<Instant> started = Timestamps.parse(pod.getStatus().getStartTime());
        if (ready.isEmpty() || started.isEmpty()) {
            return true;
        }
        boolean unready = ConditionAccessor.FALSE.equals(ready.get().getStatus());
        Instant changed = Timestamps.parse(ready.get().getLastTransitionTime()).orElse(Instant.EPOCH);
        return started.get().plus(START).isAfter(now)
                ? unready || sample.at().isBefore(changed.plus(sample.window()))
                : unready && started.get().plus(FIRST_STATE).isAfter(changed);
    }
}
