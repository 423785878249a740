package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.util.Optional;

/**
 * The usage that is kept for a node or a container.
 *
 * @param before the sample before the last, of the same run; null if there is none yet
 */
record TrackedUsage(UsageSample before, UsageSample last, UsageHistory hour) {
    /** @param points how many its hour may have */
    static TrackedUsage of(UsageSample first, int points) {
        return new TrackedUsage(null, first, UsageHistory.EMPTY.with(first, points));
    }

    /**
     * Goes on with a newer sample. CPU time counts from the start of a container, so that nothing can be compared with what
     * was before one.
     */
    TrackedUsage next(UsageSample sample, int points) {
        if (sample.time().equals(last.time())) {
            return this; // the agent has nothing newer
        }
        boolean sameRun = sample.time().isAfter(last.time())
                && !sample.started().isAfter(last.time())
                && sample.cpu().compareTo(last.cpu()) >= 0;
        return new TrackedUsage(sameRun ? last : null, sample, hour.with(sample, points));
    }

    /** Empty until there are two samples of the same run. */
    Optional<ResourceUsage> usage() {
        return Optional.ofNullable(before).map(earlier -> ResourceUsage.between(earlier, last));
    }
}
