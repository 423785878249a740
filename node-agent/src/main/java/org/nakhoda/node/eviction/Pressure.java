package org.nakhoda.node.eviction;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.client.pod.PodNeeds;
import org.nakhoda.client.pod.Tolerations;
import org.nakhoda.node.spec.PodSpecs;

/** The node's conditions of pressure. Each outlasts its cause by five minutes, or the pods that come back would bring it back. */
public final class Pressure {
    static final String MEMORY = "MemoryPressure";
    static final String DISK = "DiskPressure";
    static final String PROCESSES = "PIDPressure";

    private static final Duration LINGER = Duration.ofMinutes(5);

    private final Map<String, Instant> lastSeen = new ConcurrentHashMap<>();
    private final InstantSource clock;

    public Pressure(InstantSource clock) {
        this.clock = clock;
    }

    /** @return whether it did not hold before */
    boolean seen(String condition) {
        boolean fresh = !conditions().contains(condition);
        lastSeen.put(condition, clock.instant());
        return fresh;
    }

    /** The types of those that hold. */
    public Set<String> conditions() {
        Instant since = clock.instant().minus(LINGER);
        return lastSeen.entrySet().stream()
                .filter(one -> one.getValue().isAfter(since))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Short of memory alone, the node still takes pods that request some resource, or tolerate that. */
    public Optional<String> refusal(Pod pod) {
        Set<String> conditions = conditions();
        boolean taken = conditions.isEmpty()
                || PodSpecs.isCritical(pod)
                || (conditions.equals(Set.of(MEMORY))
                        && (PodNeeds.of(pod.getSpec()).qosClass() != QosClass.BEST_EFFORT
                                || Tolerations.tolerate(
                                        pod.getSpec().getTolerations(),
                                        new TaintBuilder()
                                                .withKey("node.kubernetes.io/memory-pressure")
                                                .withEffect(Tolerations.NO_SCHEDULE)
                                                .build())));
        return taken
                ? Optional.empty()
                : Optional.of("The node had condition: [" + String.join(" ", conditions) + "]. ");
    }
}
