package org.nakhoda.node.topology;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyPolicy;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyScope;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;

/**
 * The kubelet's topology manager: asks each {@link HintProvider} where it could serve a container or a whole pod, chooses NUMA nodes, and
 * has the providers allocate there. It stands before them among the node's equipment. A pod that demands nothing of them does not wait for
 * one that does.
 */
public final class TopologyManager implements NodeResourceManager {
    private record UnmetRequest(HintProvider supply, ExclusiveResourceRequest demand) {}

    private final TopologyPolicy policy;
    private final TopologyScope scope;
    private final Set<Integer> nodes;
    private final List<HintProvider> supplies;
    private final Object onePod = new Object();

    public TopologyManager(
            TopologyPolicy policy, TopologyScope scope, Set<Integer> nodes, List<HintProvider> supplies) {
        this.policy = policy;
        this.scope = scope;
        this.nodes = nodes;
        this.supplies = supplies;
    }

    @Override
    public Optional<Rejection> allot(Pod pod) {
        if (lacks(pod).isEmpty()) {
            return Optional.empty();
        }
        synchronized (onePod) {
            // an agent that was killed may have left a part, to which the rest would not be aligned
            giveBackLocked(pod);
            try {
                takeLocked(pod);
                return Optional.empty();
            } catch (InsufficientResourcesException e) {
                giveBackLocked(pod);
                return Optional.of(new Rejection(e.reason(), "Pod was rejected: " + e.getMessage()));
            }
        }
    }

    /** A pod that is older than a setting, or whose record was lost, does not start another container without its share. */
    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) throws ResourceAllocationException {
        if (lacks(pod).stream().anyMatch(lack -> lack.demand.isFor(container.getName()))) {
            synchronized (onePod) {
                try {
                    takeLocked(pod);
                } catch (InsufficientResourcesException e) {
                    throw new ResourceAllocationException(e.getMessage());
                }
            }
        }
    }

    private List<UnmetRequest> lacks(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .flatMap(container -> supplies.stream().flatMap(supply -> supply.lacking(pod, container).stream()
                        .map(demand -> new UnmetRequest(supply, demand))))
                .toList();
    }

    private void takeLocked(Pod pod) throws InsufficientResourcesException {
        for (List<UnmetRequest> together :
                grouped(lacks(pod), demand -> scope == TopologyScope.POD ? "" : demand.container())) {
            Set<Integer> near = HintMerger.choose(policy, nodes, hints(together))
                    .orElseThrow(() -> new InsufficientResourcesException(
                            "TopologyAffinityError", "Resources cannot be allocated with Topology locality"));
            for (UnmetRequest lack : together) {
                try {
                    lack.supply.take(lack.demand, near);
                } catch (IOException e) {
                    throw InsufficientResourcesException.unexpected("a failure to write the checkpoint: " + e);
                }
            }
        }
    }

    private List<List<TopologyHint>> hints(List<UnmetRequest> together) {
        List<List<TopologyHint>> hints = new ArrayList<>();
        if (policy != TopologyPolicy.NONE) {
            for (List<UnmetRequest> ofResource : grouped(together, ExclusiveResourceRequest::resource)) {
                UnmetRequest first = ofResource.get(0);
                long amount = ExclusiveResourceRequest.mostAtOnce(
                        ofResource.stream().map(UnmetRequest::demand).toList());
                first.supply
                        .hints(first.demand.uid(), first.demand.resource(), amount, nodes)
                        .ifPresent(hints::add);
            }
        }
        return hints;
    }

    private static Collection<List<UnmetRequest>> grouped(
            List<UnmetRequest> lacks, Function<ExclusiveResourceRequest, String> key) {
        return lacks.stream()
                .collect(Collectors.groupingBy(lack -> key.apply(lack.demand), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private void giveBackLocked(Pod pod) {
        try {
            for (HintProvider supply : supplies) {
                supply.release(pod.getMetadata().getUid());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
