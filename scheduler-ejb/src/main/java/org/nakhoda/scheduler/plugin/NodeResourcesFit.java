package org.nakhoda.scheduler.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.config.scheduler.PluginArguments;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.ExtendedResourceRequest;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.ResourceAmounts;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** The pod's requests fit beside those of the node's pods; nodes score by what is left over, or by what is used. */
public final class NodeResourcesFit implements FilterPlugin, ScorePlugin {
    private final PluginArguments.Fit arguments;
    private final DeviceCache devices;

    /** @param devices where a node lacks an extended resource that they serve, {@link DynamicResources} judges */
    public NodeResourcesFit(PluginArguments.Fit arguments, DeviceCache devices) {
        this.arguments = arguments;
        this.devices = devices;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        return new ResourceFilter(
                pod.requests()
                        .amounts()
                        .filter(wanted -> !arguments.ignores(wanted.resource()))
                        .toArray(ResourceAmounts.Amount[]::new),
                served(pod));
    }

    private List<String> served(PodInfo pod) {
        return pod.wishes().extended().stream()
                .map(ExtendedResourceRequest::resource)
                .filter(resource -> devices.classServing(resource).isPresent())
                .toList();
    }

    private static final class ResourceFilter implements NodeFilter {
        private final ResourceAmounts.Amount[] amounts;
        private final List<String> served;

        ResourceFilter(ResourceAmounts.Amount[] amounts, List<String> served) {
            this.amounts = amounts;
            this.served = served;
        }

        @Override
        public FilterResult filter(NodeInfo node) {
            boolean fits = !isCrowded(node);
            for (int i = 0; fits && i < amounts.length; i++) {
                fits = missing(amounts[i], node) <= 0;
            }
            if (fits) {
                return FilterResult.FITS;
            }
            List<String> reasons = new ArrayList<>(isCrowded(node) ? List.of("Too many pods") : List.of());
            boolean never = false;
            for (ResourceAmounts.Amount wanted : amounts) {
                if (missing(wanted, node) > 0) {
                    reasons.add("Insufficient " + wanted.resource());
                    never |= wanted.units() > node.allocatable().of(wanted.resource());
                }
            }
            return new FilterResult.Rejected(reasons, never);
        }

        private static boolean isCrowded(NodeInfo node) {
            return node.pods().size() >= node.facts().allowedPods();
        }

        private long missing(ResourceAmounts.Amount wanted, NodeInfo node) {
            long there = node.allocatable().of(wanted.resource());
            return there == 0 && served.contains(wanted.resource())
                    ? 0
                    : wanted.units() - (there - node.requested().of(wanted.resource()));
        }

        @Override
        public String remedy(NodeInfo node) {
            List<String> words = new ArrayList<>();
            for (ResourceAmounts.Amount wanted : amounts) {
                long missing = missing(wanted, node);
                if (missing > 0) {
                    words.add(new ResourceAmounts.Amount(wanted.resource(), missing).toString());
                }
            }
            if (isCrowded(node)) {
                words.add("a free pod slot (its limit is " + node.facts().allowedPods() + " pods)");
            }
            return "it lacks " + String.join(" and ", words);
        }

        @Override
        public double distance(NodeInfo node) {
            double distance = isCrowded(node) ? 1 : 0;
            for (ResourceAmounts.Amount wanted : amounts) {
                distance += Math.max(0, (double) missing(wanted, node) / wanted.units());
            }
            return distance;
        }
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        long[] sums = new long[feasible.size()];
        long[] weights = new long[feasible.size()];
        boolean shaped = arguments.strategy() == PluginArguments.Strategy.REQUESTED_TO_CAPACITY_RATIO;
        arguments.weights().forEach((resource, weight) -> {
            long wanted = pod.scored().of(resource);
            if (wanted == 0 && ResourceAmounts.isExtended(resource)) {
                return;
            }
            for (int i = 0; i < sums.length; i++) {
                long capacity = feasible.get(i).allocatable().of(resource);
                if (capacity > 0) {
                    long score =
                            score(Math.min(capacity, feasible.get(i).scored().of(resource) + wanted), capacity);
                    sums[i] += score * weight;
                    weights[i] += shaped && score == 0 ? 0 : weight;
                }
            }
        });
        for (int i = 0; i < sums.length; i++) {
            sums[i] = weights[i] == 0 ? 0 : (sums[i] + (shaped ? weights[i] / 2 : 0)) / weights[i];
        }
        return Optional.of(sums);
    }

    private long score(long used, long capacity) {
        return switch (arguments.strategy()) {
            case LEAST_ALLOCATED -> (capacity - used) * MAX_SCORE / capacity;
            case MOST_ALLOCATED -> used * MAX_SCORE / capacity;
            case REQUESTED_TO_CAPACITY_RATIO -> arguments.shape().score((int) (used * 100 / capacity));
        };
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE, ClusterEvent.Kind.POD_FREED);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return !(event instanceof ClusterEvent.NodeChanged node)
                || node.in(NodeAttributes::allocatable)
                || node.in(NodeAttributes::allowedPods);
    }
}
