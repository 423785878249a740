package org.nakhoda.scheduler.plugin;

import java.util.List;
import java.util.Optional;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.ResourceAmounts;
import org.nakhoda.scheduler.snapshot.Snapshot;

/**
 * Prefers nodes whose resources the pod would leave used in more like measure than it finds them, so that none is left over without
 * the others. 75 is for a node whose balance stays as it is.
 */
public final class NodeResourcesBalancedAllocation implements ScorePlugin {
    private final List<String> resources;

    public NodeResourcesBalancedAllocation(List<String> resources) {
        this.resources = resources;
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        ResourceAmounts wanted = pod.requests();
        if (resources.stream().allMatch(resource -> wanted.of(resource) == 0)) {
            return Optional.empty();
        }
        String[] compared = resources.stream()
                .filter(resource -> !ResourceAmounts.isExtended(resource) || wanted.of(resource) > 0)
                .toArray(String[]::new);
        double[] shares = new double[compared.length];
        long half = MAX_SCORE / 2;
        return Optional.of(ScorePlugin.each(
                feasible,
                node -> half
                        + (half
                                        + balance(node, wanted, compared, shares)
                                        - balance(node, ResourceAmounts.NONE, compared, shares))
                                / 2));
    }

    /** @param shares room to compute in */
    private static long balance(NodeInfo node, ResourceAmounts more, String[] compared, double[] shares) {
        int count = 0;
        double sum = 0;
        for (String resource : compared) {
            long capacity = node.allocatable().of(resource);
            if (capacity > 0) {
                shares[count] = Math.min(1, (double) (node.requested().of(resource) + more.of(resource)) / capacity);
                sum += shares[count++];
            }
        }
        double deviation = 0;
        if (count == 2) {
            deviation = Math.abs(shares[0] - shares[1]) / 2;
        } else if (count > 2) {
            for (int i = 0; i < count; i++) {
                deviation += Math.pow(shares[i] - sum / count, 2);
            }
            deviation = Math.sqrt(deviation / count);
        }
        return (long) ((1 - deviation) * MAX_SCORE);
    }
}
