package org.nakhoda.scheduler.queue;

import java.time.Instant;
import java.util.Comparator;
import java.util.Set;
import org.nakhoda.scheduler.snapshot.PodInfo;

/**
 * A pod that waits.
 *
 * @param queuedAt when it came to the queue, or back into it
 * @param refusals how often no node was found for it
 * @param errors how often in a row an attempt went wrong
 * @param rejectedBy the plugins that turned it down the last time
 */
public record QueuedPod(PodInfo pod, Instant queuedAt, int refusals, int errors, Set<String> rejectedBy) {
    /** Kubernetes' PrioritySort: higher priority first; among equals, who has waited longest. */
    static final Comparator<QueuedPod> ORDER = Comparator.<QueuedPod>comparingInt(
                    queued -> queued.pod().priority())
            .reversed()
            .thenComparing(QueuedPod::queuedAt)
            .thenComparing(queued -> queued.pod().uid());

    QueuedPod withPod(PodInfo newer) {
        return new QueuedPod(newer, queuedAt, refusals, errors, rejectedBy);
    }

    QueuedPod rejected(Set<String> plugins, Instant now) {
        return new QueuedPod(pod, now, refusals + 1, 0, Set.copyOf(plugins));
    }

    QueuedPod failed(Instant now) {
        return new QueuedPod(pod, now, refusals, errors + 1, Set.of());
    }

    String uid() {
        return pod.uid();
    }
}
