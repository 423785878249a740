package org.nakhoda.controllers.autoscaling;

import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * How many pods it takes for a metric that is not of the pods themselves, such as the length of a queue.
 *
 * @param shown what the status is to say: the metric as it is, or the part of one pod; in thousandths
 */
record ObjectMetricReplicaCalculator(int replicas, long shown) {
    /** The metric is to be at the target, from which it is as far as the number of ready pods is from the right one. */
    static ObjectMetricReplicaCalculator ofValue(ScaleTarget workload, long value, long target)
            throws MetricUnavailableException {
        double ratio = (double) value / target;
        if (workload.wanted() == 0) {
            return new ObjectMetricReplicaCalculator(PodMetricReplicaCalculator.up(ratio), value);
        }
        if (workload.tolerance().covers(ratio)) {
            return new ObjectMetricReplicaCalculator(workload.wanted(), value);
        }
        if (workload.pods().isEmpty()) {
            throw new MetricUnavailableException(
                    "unable to calculate ready pods: no pods returned by selector while calculating replica count");
        }
        long ready = workload.pods().stream()
                .filter(pod -> PodStatusAccessors.phase(pod).equals("Running") && PodStatusAccessors.isReady(pod))
                .count();
        return new ObjectMetricReplicaCalculator(PodMetricReplicaCalculator.up(ratio * ready), value);
    }

    /** One pod is there for so much of the metric. */
    static ObjectMetricReplicaCalculator ofAverage(ScaleTarget workload, long value, long target) {
        int present = workload.present();
        boolean fits = present > 0 && workload.tolerance().covers((double) value / ((double) target * present));
        return new ObjectMetricReplicaCalculator(
                fits ? present : PodMetricReplicaCalculator.up((double) value / target),
                present > 0 ? (long) Math.ceil((double) value / present) : value);
    }
}
