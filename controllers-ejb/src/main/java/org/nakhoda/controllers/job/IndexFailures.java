package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * How often each index of a Job has failed, where each has a limit of its own. Every pod says how many failed before it, so
 * that the last one knows all: it is held until it has a successor, or its index has come to an end.
 *
 * @param hopeless the indexes for which there is no further attempt
 * @param held the last failed pod of each index that waits for its next one
 */
record IndexFailures(Job job, CompletionIndexSet hopeless, Map<Integer, Pod> held) {
    static final String COUNT = "batch.kubernetes.io/job-index-failure-count";

    /** How many failures the Job's policy has forgiven; the pauses between attempts grow with them all the same. */
    static final String IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count";

    /** Whether the Job counts the failures of each index by itself. */
    static boolean areCounted(Job job) {
        return job.getSpec().getBackoffLimitPerIndex() != null;
    }

    /**
     * @param pods all of the Job
     * @param tracked those of them that are not counted yet
     * @param completed the indexes that are done
     * @param known the indexes that are known to have failed
     */
    static IndexFailures of(
            Job job, List<Pod> pods, List<Pod> tracked, CompletionIndexSet completed, CompletionIndexSet known) {
        if (!areCounted(job)) {
            return new IndexFailures(job, known, Map.of());
        }
        List<Pod> failed = tracked.stream()
                .filter(pod -> JobAccessors.hasFailed(job, pod))
                .filter(pod -> JobAccessors.validIndex(job, pod).isPresent())
                .toList();
        CompletionIndexSet hopeless = known.with(failed.stream()
                .filter(pod -> isLast(job, pod))
                .mapToInt(pod -> index(job, pod))
                .toArray());
        CompletionIndexSet settled = hopeless.with(pods.stream()
                .filter(PodStatusAccessors::isActive)
                .flatMapToInt(pod -> JobAccessors.validIndex(job, pod).stream())
                .toArray());
        Map<Integer, Pod> held = new HashMap<>();
        for (Pod pod : failed) {
            int index = index(job, pod);
            if (!settled.contains(index) && !completed.contains(index)) {
                held.merge(index, pod, IndexFailures::later);
            }
        }
        return new IndexFailures(job, hopeless, Map.copyOf(held));
    }

    /** Whether there is no further attempt after a failed pod. */
    private static boolean isLast(Job job, Pod pod) {
        return PodFailurePolicyMatcher.failsIndex(job, pod)
                || !PodFailurePolicyMatcher.isIgnored(job, pod)
                        && number(pod, COUNT) >= job.getSpec().getBackoffLimitPerIndex();
    }

    private static int index(Job job, Pod pod) {
        return JobAccessors.validIndex(job, pod).getAsInt();
    }

    private static Pod later(Pod one, Pod other) {
        return before(one) <= before(other) && !PodFinishTime.of(other).isBefore(PodFinishTime.of(one)) ? other : one;
    }

    /** All failures of the pod's index before it. */
    private static int before(Pod pod) {
        return number(pod, COUNT) + number(pod, IGNORED);
    }

    private static int number(Pod pod, String annotation) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String text = annotations == null ? null : annotations.get(annotation);
        return text != null && text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }

    /** Whether a failed pod must stay as it is, because nobody else knows how often its index has failed. */
    boolean needs(Pod pod) {
        OptionalInt index = JobAccessors.index(pod);
        return index.isPresent() && held.get(index.getAsInt()) == pod;
    }

    /** What the next pod of an index says of those before it. */
    Map<String, String> annotations(int index) {
        Pod last = held.get(index);
        if (last == null) {
            return Map.of(COUNT, "0");
        }
        boolean forgiven = PodFailurePolicyMatcher.isIgnored(job, last);
        int counted = number(last, COUNT) + (forgiven ? 0 : 1);
        int ignored = number(last, IGNORED) + (forgiven ? 1 : 0);
        return ignored == 0
                ? Map.of(COUNT, Integer.toString(counted))
                : Map.of(COUNT, Integer.toString(counted), IGNORED, Integer.toString(ignored));
    }

    /** How long an index has to wait for its next attempt. */
    Duration pause(int index, Instant now) {
        Pod last = held.get(index);
        return last == null
                ? Duration.ZERO
                : JobFailureBackoff.untilNext(before(last) + 1, PodFinishTime.of(last), now);
    }
}
