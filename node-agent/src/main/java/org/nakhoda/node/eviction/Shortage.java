package org.nakhoda.node.eviction;

import io.fabric8.kubernetes.api.model.Container;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.settings.NodeSettings;
import org.nakhoda.api.settings.NodeSettings.Signal;
import org.nakhoda.client.pod.PodNeeds;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.stats.Level;
import org.nakhoda.node.stats.PodUse;

/** A signal below its threshold, and whom that costs its place, by the kubelet's ranking and in its words. */
record Shortage(Signal signal, long threshold, long available) {
    /** The most urgent first. */
    static List<Shortage> among(Map<Signal, Level> levels, NodeSettings settings) {
        return Stream.of(Signal.values())
                .filter(levels::containsKey)
                .map(signal -> new Shortage(
                        signal,
                        settings.threshold(signal, levels.get(signal).capacity()),
                        levels.get(signal).available()))
                .filter(one -> one.available < one.threshold)
                .toList();
    }

    String condition() {
        return switch (signal) {
            case MEMORY -> Pressure.MEMORY;
            case PROCESSES -> Pressure.PROCESSES;
            default -> Pressure.DISK;
        };
    }

    boolean isOfDisk() {
        return condition().equals(Pressure.DISK);
    }

    private String resource() {
        return switch (signal) {
            case MEMORY -> "memory";
            case NODE_BYTES, IMAGE_BYTES -> "ephemeral-storage";
            case NODE_INODES, IMAGE_INODES -> "inodes";
            case PROCESSES -> "pids";
        };
    }

    private long used(PodUse use) {
        return switch (signal) {
            case MEMORY -> use.memory();
            case NODE_BYTES, IMAGE_BYTES -> use.disk();
            case NODE_INODES, IMAGE_INODES -> use.inodes();
            case PROCESSES -> use.processes();
        };
    }

    private long excess(PodUse use) {
        return used(use)
                - PodNeeds.of(use.pod().getSpec()).requests().get(resource()).value();
    }

    /** Those above their request first, of them the lowest priority, of them who is furthest above. */
    Optional<PodUse> victim(List<PodUse> pods) {
        return pods.stream()
                .filter(use -> !PodSpecs.isCritical(use.pod()))
                .min(Comparator.<PodUse, Boolean>comparing(use -> excess(use) <= 0)
                        .thenComparingInt(use -> PodSpecs.priority(use.pod()))
                        .thenComparing(this::excess, Comparator.reverseOrder()));
    }

    String message(PodUse victim) {
        StringBuilder text = new StringBuilder("The node was low on resource: " + resource() + ". Threshold quantity: "
                + amount(threshold) + ", available: " + amount(available) + ". ");
        Map<String, Long> used =
                switch (signal) {
                    case MEMORY -> victim.containerMemory();
                    case NODE_BYTES, IMAGE_BYTES -> victim.containerDisk();
                    default -> Map.of();
                };
        for (Container container : PodSpecs.allContainers(victim.pod())) {
            Quantity request = PodNeeds.requirements(container).requests().get(resource());
            long usage = used.getOrDefault(container.getName(), 0L);
            if (usage > request.value()) {
                text.append("Container " + container.getName() + " was using " + amount(usage) + ", request is "
                        + request + ", has larger consumption of " + resource() + ". ");
            }
        }
        return text.toString();
    }

    private String amount(long value) {
        return resource().equals("inodes") || signal == Signal.PROCESSES
                ? Long.toString(value)
                : Quantity.ofBytes(value).toString();
    }
}
