package org.nakhoda.controllers.autoscaling;

import java.util.Map;

/** Compares what pods use with what they are to use. */
interface UsageRatioCalculator {
    /**
     * Where the use of some pods stands.
     *
     * @param ratio 1 if it is as wanted, 2 if it is twice that
     * @param average per pod, in thousandths
     * @param utilization in percent of the requests; null if these do not matter
     */
    record Level(double ratio, long average, Integer utilization) {}

    /** @param usage by the pods' names, in thousandths; not empty */
    Level level(Map<String, Long> usage) throws MetricUnavailableException;

    /** What a pod without a measure is taken to use where the others suggest that there are too many. */
    long assumed(String pod);

    /** Each pod is to use so much on average, in thousandths. */
    static UsageRatioCalculator average(long target) {
        return new UsageRatioCalculator() {
            @Override
            public Level level(Map<String, Long> usage) {
                long average = sum(usage) / usage.size();
                return new Level((double) average / target, average, null);
            }

            @Override
            public long assumed(String pod) {
                return target;
            }
        };
    }

    /**
     * The pods are to use so many percent of what they ask for.
     *
     * @param requests of all pods, in thousandths
     */
    static UsageRatioCalculator utilization(int target, Map<String, Long> requests) {
        return new UsageRatioCalculator() {
            @Override
            public Level level(Map<String, Long> usage) throws MetricUnavailableException {
                long requested =
                        usage.keySet().stream().mapToLong(requests::get).sum();
                if (requested == 0) {
                    throw new MetricUnavailableException("no metrics returned matched known pods");
                }
                long used = sum(usage);
                // a hundred times the memory of a large workload, in thousandths, is too much for a long
                int percent = (int) (used * 100.0 / requested);
                return new Level((double) percent / target, used / usage.size(), percent);
            }

            @Override
            public long assumed(String pod) {
                return requests.get(pod) * Math.max(100, target) / 100;
            }
        };
    }

    private static long sum(Map<String, Long> usage) {
        return usage.values().stream().mapToLong(Long::longValue).sum();
    }
}
