package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * How long each Job has to wait for its next pods after failures: longer with each one since its last success. A failure
 * counts although its pod is gone meanwhile. After a restart only the pods that are still there are known. Each Job is looked
 * at by one thread at a time, different ones by several.
 */
final class JobFailureBackoff {
    /** Between a failure and the next attempt. */
    static final Backoff PAUSES = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(10));

    /** @param failures when each pod failed, by uid; none before the last success */
    private record FailureHistory(String job, Map<String, Instant> failures, Instant success) {
        static FailureHistory of(Job job) {
            return new FailureHistory(job.getMetadata().getUid(), Map.of(), Instant.MIN);
        }

        FailureHistory with(Job owner, List<Pod> pods) {
            Instant latest = pods.stream()
                    .filter(PodStatusAccessors::isSucceeded)
                    .map(PodFinishTime::of)
                    .max(Comparator.naturalOrder())
                    .filter(end -> end.isAfter(success))
                    .orElse(success);
            Map<String, Instant> all = new HashMap<>(failures);
            pods.stream()
                    // what the Job itself has sent away has no finalizer any more, and is no failure
                    .filter(pod -> JobAccessors.isTracked(pod) || !OwnerReferences.isTerminating(pod))
                    .filter(pod -> JobAccessors.hasFailed(owner, pod))
                    .forEach(pod -> all.put(pod.getMetadata().getUid(), PodFinishTime.of(pod)));
            all.values().removeIf(end -> !end.isAfter(latest));
            return new FailureHistory(job, Map.copyOf(all), latest);
        }

        Duration pause(Instant now) {
            return failures.isEmpty()
                    ? Duration.ZERO
                    : untilNext(
                            failures.size(),
                            failures.values().stream()
                                    .max(Comparator.naturalOrder())
                                    .orElseThrow(),
                            now);
        }
    }

    private final Map<ObjectName, FailureHistory> pasts = new ConcurrentHashMap<>();

    /** @param pods all of the Job that are there */
    Duration pause(Job job, List<Pod> pods, Instant now) {
        FailureHistory past = pasts.compute(ObjectName.of(job), (name, known) -> {
            boolean same = known != null && known.job.equals(job.getMetadata().getUid());
            return (same ? known : FailureHistory.of(job)).with(job, pods);
        });
        return past.pause(now);
    }

    void forget(ObjectName job) {
        pasts.remove(job);
    }

    /** What is left of the pause after the last of some failures. */
    static Duration untilNext(int failures, Instant last, Instant now) {
        Instant due = last.plus(PAUSES.delay(failures - 1));
        return due.isAfter(now) ? Duration.between(now, due) : Duration.ZERO;
    }
}
