package org.nakhoda.node.memory;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.topology.CheckpointedHintProvider;
import org.nakhoda.node.topology.ContainerAllocation;
import org.nakhoda.node.topology.CpuSetList;
import org.nakhoda.node.topology.ExclusiveResourceRequest;
import org.nakhoda.node.topology.InsufficientResourcesException;
import org.nakhoda.node.topology.NumaTopology;
import org.nakhoda.node.topology.TopologyHint;

/**
 * The kubelet's memory manager: assigns the memory of NUMA nodes to containers. The kernel does not say from which of its nodes a container
 * takes. So nodes that serve one together serve others only in the same company, and a node that serves one alone joins none.
 */
public final class MemoryManager extends CheckpointedHintProvider<MemoryManager.MemoryAllocation> {
    private static final String MEMORY = "memory";

    /** The demand's amount is in bytes. */
    public record MemoryAllocation(ExclusiveResourceRequest demand, Set<Integer> nodes)
            implements ContainerAllocation {}

    private final SortedMap<Integer, Long> allocatable = new TreeMap<>();

    /** @param reservedBytes which pods cannot have; each node gives its part of them */
    public MemoryManager(NumaTopology hardware, long reservedBytes, Path file) throws IOException {
        super(file, MemoryAllocation.class);
        long total =
                hardware.memory().values().stream().mapToLong(Long::longValue).sum();
        double part = Math.min(1, (double) reservedBytes / total);
        hardware.memory().forEach((node, bytes) -> allocatable.put(node, bytes - Math.round(part * bytes)));
        held.removeIf((uid, one) -> !hardware.nodes().containsAll(one.nodes));
    }

    /** Bytes by NUMA node. */
    public Map<Integer, Long> allocatable() {
        return Collections.unmodifiableMap(allocatable);
    }

    public Optional<MemoryAllocation> of(String uid, String container) {
        return heldBy(uid, container).stream().findFirst();
    }

    @Override
    public List<ExclusiveResourceRequest> lacking(Pod pod, Container container) {
        long bytes = PodResourceRequirements.requirements(container)
                .requests()
                .get(MEMORY)
                .value();
        return lackingIfGuaranteed(pod, container, MEMORY, bytes);
    }

    @Override
    public Optional<List<TopologyHint>> hints(String uid, String resource, long amount, Set<Integer> nodes) {
        return Optional.of(hints(new ExclusiveResourceRequest(uid, "", false, MEMORY, amount)));
    }

    private List<TopologyHint> hints(ExclusiveResourceRequest demand) {
        return TopologyHint.all(
                allocatable.keySet(), some -> capacity(some) >= demand.amount(), some -> fits(demand, some));
    }

    private long capacity(Set<Integer> nodes) {
        return nodes.stream().mapToLong(allocatable::get).sum();
    }

    private boolean fits(ExclusiveResourceRequest demand, Set<Integer> nodes) {
        if (held.all().anyMatch(one -> !one.nodes.equals(nodes) && !Collections.disjoint(one.nodes, nodes))) {
            return false;
        }
        long used = Stream.concat(
                        held.all().filter(one -> one.nodes.equals(nodes)).map(MemoryAllocation::demand),
                        Stream.of(demand))
                .collect(Collectors.groupingBy(ExclusiveResourceRequest::uid))
                .values()
                .stream()
                .mapToLong(ExclusiveResourceRequest::mostAtOnce)
                .sum();
        return used <= capacity(nodes);
    }

    @Override
    public void take(ExclusiveResourceRequest demand, Set<Integer> near)
            throws InsufficientResourcesException, IOException {
        Set<Set<Integer>> ofPod =
                held.of(demand.uid()).stream().map(MemoryAllocation::nodes).collect(Collectors.toSet());
        Set<Integer> nodes = hints(demand).stream()
                .map(TopologyHint::nodes)
                .min(Comparator.comparing((Set<Integer> some) -> !some.containsAll(near))
                        .thenComparing(Set::size)
                        .thenComparing(some -> !ofPod.contains(some)))
                .orElseThrow(() -> InsufficientResourcesException.unexpected("no NUMA nodes having " + demand.amount()
                        + " bytes of memory free for container " + demand.container()));
        held.add(demand.uid(), new MemoryAllocation(demand, nodes));
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) {
        of(pod.getMetadata().getUid(), container.getName())
                .ifPresent(one ->
                        config.getLinuxBuilder().getResourcesBuilder().setCpusetMems(CpuSetList.text(one.nodes)));
    }

    @Override
    public Optional<String> againstResize(Pod granted, Pod wanted) {
        return ExclusiveResourceRequest.changes(MEMORY, granted, wanted)
                ? Optional.of("Resize is infeasible for Guaranteed Pods alongside Memory Manager policy \"Static\"")
                : Optional.empty();
    }
}
