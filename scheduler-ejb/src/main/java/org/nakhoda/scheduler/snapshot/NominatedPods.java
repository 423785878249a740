package org.nakhoda.scheduler.snapshot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pods that wait for room which is being made for them on a node. */
public final class NominatedPods {
    private final Map<String, String> nodes = new HashMap<>();
    private final Map<String, List<PodInfo>> pods = new HashMap<>();

    record Nomination(PodInfo pod, String node) {}

    NominatedPods(Collection<Nomination> all) {
        for (Nomination one : all) {
            nodes.put(one.pod().uid(), one.node());
            pods.computeIfAbsent(one.node(), node -> new ArrayList<>()).add(one.pod());
        }
    }

    public Optional<String> of(PodInfo pod) {
        return Optional.ofNullable(nodes.get(pod.uid()));
    }

    public List<PodInfo> on(String node) {
        return pods.getOrDefault(node, List.of());
    }

    public boolean isEmpty() {
        return nodes.isEmpty();
    }
}
