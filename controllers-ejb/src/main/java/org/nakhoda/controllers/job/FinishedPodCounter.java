package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.UncountedTerminatedPods;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which pods have ended, each counted exactly once. A pod's end is first written into the status by uid, then the pod
 * loses its finalizer, and then the uid becomes part of a number: a stop between any two of these steps loses nothing and
 * counts nothing twice.
 *
 * @param succeeded those that are numbers already; of an indexed Job the completed indexes
 * @param failed those that are numbers already
 * @param uncountedSucceeded uids of pods that still have their finalizer
 * @param uncountedFailed uids of pods that still have their finalizer
 * @param indexFailures where each index has a limit of its own
 * @param release pods that are written down and need their finalizer no more
 * @param later pods that have ended and are not written down yet
 */
record FinishedPodCounter(
        int succeeded,
        int failed,
        Set<String> uncountedSucceeded,
        Set<String> uncountedFailed,
        CompletionIndexSet completedIndexes,
        IndexFailures indexFailures,
        List<Pod> release,
        DeferredCounts later) {
    /** So many pods are written down at a time, which keeps the status small and lets other Jobs have their turn. */
    static final int ROOM = 500;

    /** What becomes of the pods that have not ended. */
    enum ActivePodHandling {
        /** They go on. */
        KEPT,
        /** Nobody waits for them: the Job is deleted, or has what it wanted. */
        LET_GO,
        /** The Job has failed, and they with it. */
        FAILED
    }

    /** Pods that are to be written down another time. */
    record DeferredCounts(int succeeded, int failed, int others) {}

    /**
     * @param pods all of the Job, whether they run, end or have ended
     * @param released uids of pods whose finalizer has been removed though the cache may not show it yet
     */
    static FinishedPodCounter of(Job job, List<Pod> pods, Set<String> released, ActivePodHandling unended) {
        JobStatus status = JobAccessors.status(job);
        List<Pod> tracked = pods.stream()
                .filter(JobAccessors::isTracked)
                .filter(pod -> !released.contains(pod.getMetadata().getUid()))
                // of an indexed Job the first ones first
                .sorted(Comparator.comparingInt(pod -> JobAccessors.index(pod).orElse(-1)))
                .toList();
        Set<String> trackedUids =
                tracked.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        UncountedTerminatedPods uncounted = status.getUncountedTerminatedPods() == null
                ? new UncountedTerminatedPods()
                : status.getUncountedTerminatedPods();
        Set<String> succeededUids = new LinkedHashSet<>(uncounted.getSucceeded());
        Set<String> failedUids = new LinkedHashSet<>(uncounted.getFailed());
        int succeeded = JobAccessors.orZero(status.getSucceeded()) + removeAbsent(succeededUids, trackedUids);
        int failed = JobAccessors.orZero(status.getFailed()) + removeAbsent(failedUids, trackedUids);
        boolean indexed = JobAccessors.isIndexed(job);
        int indexes = indexed ? job.getSpec().getCompletions() : 0;
        CompletionIndexSet before = CompletionIndexSet.parse(status.getCompletedIndexes(), indexes);
        CompletionIndexSet completed = before.with(tracked.stream()
                .filter(JobAccessors::hasSucceeded)
                .flatMapToInt(pod -> JobAccessors.validIndex(job, pod).stream())
                .toArray());
        IndexFailures failures = IndexFailures.of(
                job, pods, tracked, completed, CompletionIndexSet.parse(status.getFailedIndexes(), indexes));
        List<Pod> release = new ArrayList<>();
        int[] later = new int[PodOutcome.values().length];
        int newIndexes = 0;
        for (Pod pod : tracked) {
            String uid = pod.getMetadata().getUid();
            boolean written = succeededUids.contains(uid) || failedUids.contains(uid);
            PodOutcome end = written ? PodOutcome.NONE : end(job, pod, unended);
            if (unended == ActivePodHandling.KEPT && !hasEnded(job, pod)) {
                continue;
            }
            boolean full = newIndexes + succeededUids.size() + failedUids.size() >= ROOM;
            if (!written && (full || unended == ActivePodHandling.KEPT && failures.needs(pod))) {
                later[end.ordinal()]++;
                continue;
            }
            release.add(pod);
            if (end == PodOutcome.FAILED) {
                failedUids.add(uid);
            } else if (end == PodOutcome.SUCCEEDED && !indexed) {
                succeededUids.add(uid);
            } else if (end == PodOutcome.SUCCEEDED
                    && !before.contains(JobAccessors.index(pod).orElse(-1))) {
                newIndexes++;
            }
        }
        return new FinishedPodCounter(
                indexed ? completed.size() : succeeded,
                failed,
                succeededUids,
                failedUids,
                completed,
                failures,
                release,
                new DeferredCounts(
                        later[PodOutcome.SUCCEEDED.ordinal()],
                        later[PodOutcome.FAILED.ordinal()],
                        later[PodOutcome.NONE.ordinal()]));
    }

    /** As what a pod is counted. */
    private enum PodOutcome {
        SUCCEEDED,
        FAILED,
        NONE
    }

    private static boolean hasEnded(Job job, Pod pod) {
        return JobAccessors.hasSucceeded(pod) || JobAccessors.hasFailed(job, pod);
    }

    /** Pods of indexes that the Job has no more are neither. */
    private static PodOutcome end(Job job, Pod pod, ActivePodHandling unended) {
        if (JobAccessors.isIndexed(job) && JobAccessors.validIndex(job, pod).isEmpty()) {
            return PodOutcome.NONE;
        }
        if (JobAccessors.hasSucceeded(pod)) {
            return PodOutcome.SUCCEEDED;
        }
        boolean failed = JobAccessors.hasFailed(job, pod) || unended == ActivePodHandling.FAILED;
        return failed && !PodFailurePolicyMatcher.isIgnored(job, pod) ? PodOutcome.FAILED : PodOutcome.NONE;
    }

    /** @return how many were removed */
    private static int removeAbsent(Set<String> uids, Set<String> present) {
        int before = uids.size();
        uids.retainAll(present);
        return before - uids.size();
    }

    /** The indexes that are not tried again. */
    CompletionIndexSet failedIndexes() {
        return indexFailures.hopeless();
    }

    int totalSucceeded() {
        return succeeded
                + uncountedSucceeded.size()
                + (JobAccessors.isIndexed(indexFailures.job()) ? 0 : later.succeeded);
    }

    int totalFailed() {
        return failed + uncountedFailed.size() + later.failed;
    }

    /** Whether every pod that has ended is written down. */
    boolean isWhole() {
        return later.succeeded + later.failed + later.others == 0;
    }
}
