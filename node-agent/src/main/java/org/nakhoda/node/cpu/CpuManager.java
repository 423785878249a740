package org.nakhoda.node.cpu;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.config.settings.CpuMemoryTopologySettings;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.CpuOption;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.LinuxContainerResources;
import org.nakhoda.node.topology.CheckpointedHintProvider;
import org.nakhoda.node.topology.CpuSetList;
import org.nakhoda.node.topology.ExclusiveResourceRequest;
import org.nakhoda.node.topology.InsufficientResourcesException;
import org.nakhoda.node.topology.NumaTopology;
import org.nakhoda.node.topology.ResourceGrant;
import org.nakhoda.node.topology.TopologyHint;

/** The kubelet's CPU manager: assigns exclusive CPUs to containers until their pod ends. All other containers share those that nobody has. */
public final class CpuManager extends CheckpointedHintProvider<CpuManager.CpuAllocation> {
    private static final String CPU = "cpu";

    record CpuAllocation(ExclusiveResourceRequest demand, Set<Integer> ids) implements ResourceGrant<Integer> {}

    private final NumaTopology hardware;
    private final CpuSelector choice;
    private final Set<Integer> reserved;
    private final boolean strict;

    /** @param reservedMillis of {@code reserved}; so many processors, rounded up, are chosen if the settings name none */
    public CpuManager(NumaTopology hardware, CpuMemoryTopologySettings settings, long reservedMillis, Path file)
            throws IOException {
        super(file, CpuAllocation.class);
        this.hardware = hardware;
        this.choice = new CpuSelector(hardware, settings.cpuManagerOptions());
        this.strict = settings.cpuManagerOptions().contains(CpuOption.STRICT_CPU_RESERVATION);
        this.reserved = settings.reservedCpus().isEmpty() ? first(hardware, reservedMillis) : settings.reservedCpus();
        // the settings or the machine have changed: such a container shares until its next start
        held.removeIf((uid, one) -> !allocatable().containsAll(one.ids));
    }

    private static Set<Integer> first(NumaTopology hardware, long millis) {
        try {
            return new CpuSelector(hardware, Set.of())
                    .take((int) ((millis + 999) / 1000), hardware.ids(), Set.of(), Set.of());
        } catch (InsufficientResourcesException e) {
            throw new IllegalArgumentException(
                    "reserved: cpu exceeds this machine's " + hardware.cpus().size() + " CPUs", e);
        }
    }

    /** Those that containers may have to themselves. */
    public Set<Integer> allocatable() {
        Set<Integer> ids = new TreeSet<>(hardware.ids());
        ids.removeAll(reserved);
        return ids;
    }

    /** Empty for a container that shares. */
    public Set<Integer> of(String uid, String container) {
        return heldBy(uid, container).stream()
                .findFirst()
                .map(CpuAllocation::ids)
                .orElse(Set.of());
    }

    /** Even under strict reservation the reserved ones serve when no others are left: a container must run somewhere. */
    Set<Integer> shared() {
        Set<Integer> shared = free();
        if (!strict || shared.isEmpty()) {
            shared.addAll(reserved);
        }
        return shared;
    }

    private Set<Integer> free() {
        Set<Integer> free = allocatable();
        held.all().forEach(one -> free.removeAll(one.ids));
        return free;
    }

    private Set<Integer> freeFor(String uid) {
        Set<Integer> free = free();
        free.addAll(ResourceGrant.leftBy(held.of(uid)));
        return free;
    }

    @Override
    public List<ExclusiveResourceRequest> lacking(Pod pod, Container container) {
        Quantity cpus =
                PodResourceRequirements.requirements(container).requests().get(CPU);
        return cpus.isWhole() ? lackingIfGuaranteed(pod, container, CPU, cpus.value()) : List.of();
    }

    @Override
    public Optional<List<TopologyHint>> hints(String uid, String resource, long amount, Set<Integer> nodes) {
        Set<Integer> usable = choice.usable(freeFor(uid));
        Set<Integer> left = ResourceGrant.leftBy(held.of(uid));
        return Optional.of(TopologyHint.all(nodes, some -> hardware.on(some).size() >= amount, some -> {
            Set<Integer> there = hardware.on(some);
            return there.containsAll(left)
                    && there.stream().filter(usable::contains).count() >= amount;
        }));
    }

    @Override
    public void take(ExclusiveResourceRequest demand, Set<Integer> near)
            throws InsufficientResourcesException, IOException {
        int count = (int) Math.min(Integer.MAX_VALUE, demand.amount());
        Set<Integer> ids = choice.take(count, freeFor(demand.uid()), ResourceGrant.leftBy(held.of(demand.uid())), near);
        held.add(demand.uid(), new CpuAllocation(demand, ids));
    }

    /** As the kernel spells them. */
    String runsOn(String uid, String container) {
        Set<Integer> own = of(uid, container);
        return CpuSetList.text(own.isEmpty() ? shared() : own);
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) {
        LinuxContainerResources.Builder resources = config.getLinuxBuilder().getResourcesBuilder();
        resources.setCpusetCpus(runsOn(pod.getMetadata().getUid(), container.getName()));
        if (withOwnProcessors(pod).contains(container.getName())) {
            resources.clearCpuQuota();
        }
    }

    @Override
    public Set<String> withOwnProcessors(Pod pod) {
        return held.of(pod.getMetadata().getUid()).stream()
                .map(one -> one.demand.container())
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> againstResize(Pod granted, Pod wanted) {
        return ExclusiveResourceRequest.changes(CPU, granted, wanted)
                ? Optional.of("Resize is infeasible for Guaranteed Pods alongside CPU Manager policy \"static\"")
                : Optional.empty();
    }
}
