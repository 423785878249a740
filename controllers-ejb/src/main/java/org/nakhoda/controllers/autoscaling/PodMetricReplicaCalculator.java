package org.nakhoda.controllers.autoscaling;

import java.util.HashMap;
import java.util.Map;

/**
 * How many pods it takes for what each of them uses.
 *
 * @param level where the use of the pods stands that are measured
 */
record PodMetricReplicaCalculator(int replicas, UsageRatioCalculator.Level level) {
    /**
     * Pods of which nothing is known pull towards the present size: they are taken to use what they should if the others
     * suggest fewer pods, and nothing if the others suggest more.
     *
     * @param cpu whether CPU time is measured
     */
    static PodMetricReplicaCalculator of(
            ScaleTarget workload, Map<String, PodMetric> samples, boolean cpu, UsageRatioCalculator gauge)
            throws MetricUnavailableException {
        return of(workload, measured(workload, samples, cpu), gauge);
    }

    /** @throws MetricUnavailableException if no pod's measure counts */
    static PodsByMetricState measured(ScaleTarget workload, Map<String, PodMetric> samples, boolean cpu)
            throws MetricUnavailableException {
        if (workload.pods().isEmpty()) {
            throw new MetricUnavailableException("no pods returned by selector while calculating replica count");
        }
        PodsByMetricState groups = PodsByMetricState.of(workload.pods(), samples, cpu, workload.now());
        if (groups.measured().isEmpty()) {
            throw new MetricUnavailableException("did not receive metrics for targeted pods (pods might be unready)");
        }
        return groups;
    }

    static PodMetricReplicaCalculator of(ScaleTarget workload, PodsByMetricState groups, UsageRatioCalculator gauge)
            throws MetricUnavailableException {
        UsageRatioCalculator.Level level = gauge.level(groups.measured());
        double ratio = level.ratio();
        boolean more = ratio > 1;
        boolean fewer = ratio < 1;
        boolean unreadyMatter = more && !groups.unready().isEmpty();
        if (groups.missing().isEmpty() && !unreadyMatter) {
            return new PodMetricReplicaCalculator(
                    workload.tolerance().covers(ratio)
                            ? workload.wanted()
                            : up(ratio * groups.measured().size()),
                    level);
        }
        Map<String, Long> usage = new HashMap<>(groups.measured());
        if (more || fewer) {
            groups.missing().forEach(pod -> usage.put(pod, more ? 0 : gauge.assumed(pod)));
        }
        if (unreadyMatter) {
            groups.unready().forEach(pod -> usage.put(pod, 0L));
        }
        double corrected = gauge.level(usage).ratio();
        int replicas = up(corrected * usage.size());
        boolean turned = more && (corrected < 1 || replicas < workload.wanted())
                || fewer && (corrected > 1 || replicas > workload.wanted());
        return new PodMetricReplicaCalculator(
                turned || workload.tolerance().covers(corrected) ? workload.wanted() : replicas, level);
    }

    /** The next whole number; the greatest there is for what is beyond it. */
    static int up(double replicas) {
        return (int) Math.ceil(replicas);
    }
}
