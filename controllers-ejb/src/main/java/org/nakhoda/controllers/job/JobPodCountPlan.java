package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * Which pods a Job that goes on needs more or less of.
 *
 * @param create how many pods to make now
 * @param indexes of the pods to make, as many; empty if the Job is not indexed
 * @param delete which pods are to go, without a failure of theirs
 * @param pause how long to wait before pods may be made again, after failures
 */
record JobPodCountPlan(int create, List<Integer> indexes, List<Pod> delete, Optional<Duration> pause) {
    static final int BURST = 500;

    private static JobPodCountPlan delete(List<Pod> pods) {
        return new JobPodCountPlan(0, List.of(), pods, Optional.empty());
    }

    private static JobPodCountPlan create(List<Integer> indexes) {
        return new JobPodCountPlan(indexes.size(), indexes, List.of(), Optional.empty());
    }

    private static JobPodCountPlan pause(Duration pause) {
        return new JobPodCountPlan(0, List.of(), List.of(), Optional.of(pause));
    }

    /**
     * @param pods all of the Job
     * @param pause how long the Job has to wait after its last failures; of no effect where each index waits by itself
     */
    static JobPodCountPlan of(Job job, List<Pod> pods, FinishedPodCounter counters, Duration pause, Instant now) {
        List<Pod> active = pods.stream().filter(PodStatusAccessors::isActive).toList();
        if (JobAccessors.isSuspended(job)) {
            return delete(active);
        }
        int wanted = wanted(job, active.size(), counters);
        List<Pod> surplus = surplus(job, active, wanted);
        if (!surplus.isEmpty()) {
            return delete(surplus.subList(0, Math.min(surplus.size(), BURST)));
        }
        // pods that have yet to end before they are replaced
        List<Pod> ending = JobAccessors.replacesEndedOnly(job)
                ? pods.stream()
                        .filter(pod -> OwnerReferences.isTerminating(pod) && !PodStatusAccessors.isFinished(pod))
                        .toList()
                : List.of();
        int missing = Math.min(wanted - active.size() - ending.size(), BURST);
        if (missing <= 0) {
            return delete(List.of());
        }
        boolean eachByItself = IndexFailures.areCounted(job);
        if (!eachByItself && !pause.isZero()) {
            return pause(pause);
        }
        if (!JobAccessors.isIndexed(job)) {
            return new JobPodCountPlan(missing, List.of(), List.of(), Optional.empty());
        }
        Set<Integer> taken = new HashSet<>();
        active.forEach(pod -> JobAccessors.index(pod).ifPresent(taken::add));
        ending.forEach(pod -> JobAccessors.index(pod).ifPresent(taken::add));
        List<Integer> next = freeIndexes(job.getSpec().getCompletions(), taken, counters, missing);
        return eachByItself ? ready(next, counters.indexFailures(), now) : create(next);
    }

    private static int wanted(Job job, int active, FinishedPodCounter counters) {
        Integer completions = job.getSpec().getCompletions();
        int parallelism = JobAccessors.parallelism(job);
        if (completions == null) {
            // the first that ends well tells that the work is done: the others finish, nobody is added
            return counters.totalSucceeded() > 0 ? active : parallelism;
        }
        return Math.min(parallelism, Math.max(0, completions - counters.totalSucceeded()));
    }

    private static List<Pod> surplus(Job job, List<Pod> active, int wanted) {
        List<Pod> surplus = new ArrayList<>();
        List<Pod> kept = new ArrayList<>(active);
        kept.sort(JobPodDeletionOrder.FIRST_TO_GO);
        if (JobAccessors.isIndexed(job)) {
            Set<Integer> seen = new HashSet<>();
            // the longest-lived of an index stays
            for (int i = kept.size() - 1; i >= 0; i--) {
                OptionalInt index = JobAccessors.validIndex(job, kept.get(i));
                if (index.isEmpty() || !seen.add(index.getAsInt())) {
                    surplus.add(kept.remove(i));
                }
            }
        }
        surplus.addAll(kept.subList(0, Math.max(0, kept.size() - wanted)));
        return surplus;
    }

    private static List<Integer> freeIndexes(
            int completions, Set<Integer> taken, FinishedPodCounter counters, int count) {
        List<Integer> free = new ArrayList<>();
        for (int index = 0; index < completions && free.size() < count; index++) {
            if (!counters.completedIndexes().contains(index)
                    && !counters.failedIndexes().contains(index)
                    && !taken.contains(index)) {
                free.add(index);
            }
        }
        return free;
    }

    /** An index that has failed waits for its own next attempt, and keeps its place meanwhile. */
    private static JobPodCountPlan ready(List<Integer> next, IndexFailures failures, Instant now) {
        List<Integer> indexes = next.stream()
                .filter(index -> failures.pause(index, now).isZero())
                .toList();
        Optional<Duration> shortest = next.stream()
                .map(index -> failures.pause(index, now))
                .filter(pause -> !pause.isZero())
                .min(Duration::compareTo);
        return new JobPodCountPlan(indexes.size(), indexes, List.of(), shortest);
    }
}
