package org.nakhoda.node.eviction;

import io.fabric8.kubernetes.api.model.Container;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.config.settings.NodeSettings.Signal;
import org.nakhoda.node.registration.PressureCondition;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.stats.PodUsage;

/** An eviction signal below its threshold, and the pod to evict for it, with the kubelet's ranking and messages. */
record ThresholdBreach(Signal signal, long threshold, long available, boolean soft) {
    PressureCondition condition() {
        return switch (signal) {
            case MEMORY -> PressureCondition.MEMORY;
            case PROCESSES -> PressureCondition.PROCESSES;
            default -> PressureCondition.DISK;
        };
    }

    boolean isOfDisk() {
        return condition() == PressureCondition.DISK;
    }

    /** @param imagesApart whether images and the containers' own files have a disk to themselves */
    boolean isEasedByRemovingImages(boolean imagesApart) {
        return isOfDisk() && (!imagesApart || signal == Signal.IMAGE_BYTES || signal == Signal.IMAGE_INODES);
    }

    String resource() {
        return switch (signal) {
            case MEMORY -> "memory";
            case NODE_BYTES, IMAGE_BYTES -> "ephemeral-storage";
            case NODE_INODES, IMAGE_INODES -> "inodes";
            case PROCESSES -> "pids";
        };
    }

    /** Of two disks only the one counts that is full. */
    private long used(PodUsage use, boolean imagesApart) {
        PodUsage.Layers elsewhere = imagesApart ? use.layers() : PodUsage.Layers.NONE;
        return switch (signal) {
            case MEMORY -> use.memory();
            case NODE_BYTES -> use.disk() - elsewhere.bytes();
            case NODE_INODES -> use.inodes() - elsewhere.inodes();
            case IMAGE_BYTES -> imagesApart ? use.layers().bytes() : use.disk();
            case IMAGE_INODES -> imagesApart ? use.layers().inodes() : use.inodes();
            case PROCESSES -> use.processes();
        };
    }

    /** Those above their request first, of them the lowest priority, of them who is furthest above. */
    Optional<PodUsage> victim(List<PodUsage> pods, boolean imagesApart) {
        Function<PodUsage, Long> excess = use -> used(use, imagesApart)
                - PodResourceRequirements.of(use.pod().getSpec())
                        .requests()
                        .get(resource())
                        .value();
        return pods.stream()
                .filter(use -> !PodSpecs.isCritical(use.pod()))
                .min(Comparator.<PodUsage, Boolean>comparing(use -> excess.apply(use) <= 0)
                        .thenComparingInt(use -> PodSpecs.priority(use.pod()))
                        .thenComparing(excess, Comparator.reverseOrder()));
    }

    String message(PodUsage victim) {
        StringBuilder text = new StringBuilder("The node was low on resource: " + resource() + ". Threshold quantity: "
                + amount(threshold) + ", available: " + amount(available) + ". ");
        Map<String, Long> used =
                switch (signal) {
                    case MEMORY -> victim.containerMemory();
                    case NODE_BYTES, IMAGE_BYTES -> victim.containerDisk();
                    default -> Map.of();
                };
        for (Container container : PodSpecs.allContainers(victim.pod())) {
            Quantity request =
                    PodResourceRequirements.requirements(container).requests().get(resource());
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
