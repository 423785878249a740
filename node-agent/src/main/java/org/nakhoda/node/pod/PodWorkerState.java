package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.node.container.TerminationMessages;
import org.nakhoda.node.resize.PodResizer;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.status.PodStatusInputs.Failure;
import org.nakhoda.node.status.WaitingReason;

/**
 * What the agent remembers of one pod between two turns of its loop. Everything in it can be lost at the price of some
 * repeated work. The desired pod is written by the sources; the rest belongs to the loop.
 */
final class PodWorkerState {
    final PodIdentity identity;

    /** Completes when the pod is to end, so that nothing waits for it any longer. */
    final CompletableFuture<Void> ending = new CompletableFuture<>();

    final Map<String, WaitingReason> waiting = new HashMap<>();
    private final Map<String, String> messages = new HashMap<>();

    private volatile Pod pod;
    private volatile boolean removed;

    volatile boolean admitted;
    volatile boolean over;

    /** Completes when the pods that are ended for this one have given back what they had. */
    CompletableFuture<Void> room = CompletableFuture.completedFuture(null);

    /** Completes when the pods that were deleted by force before this one arrived have given back what they had. */
    volatile CompletableFuture<Void> predecessors = CompletableFuture.completedFuture(null);

    /** It is taken, and has not yet been allotted its equipment. */
    boolean unequipped;

    Optional<Failure> failure = Optional.empty();
    Optional<Instant> stopDeadline = Optional.empty();
    /** By {@link System#nanoTime}; empty once it has run, and for one that ran before this agent. */
    OptionalLong pendingSince;

    final RetryDelays syncRetries = retries(Duration.ofSeconds(2), Duration.ofSeconds(30));
    final RetryDelays teardownRetries = retries(Duration.ofSeconds(1), Duration.ofSeconds(20));
    final RetryDelays networkRetries = retries(Duration.ofMillis(500), Duration.ofSeconds(10));
    final RetryDelays sandboxRetries = retries(Duration.ofSeconds(1), Duration.ofSeconds(30));
    Instant sandboxRetryAt = Instant.MIN;
    final StartBackoff starts = new StartBackoff();

    /** Whether the grace period no longer counts. */
    volatile boolean forced;

    volatile boolean tornDown;

    /** Why the node wants the pod gone; set from outside the loop. */
    volatile Optional<TerminationRequest> dismissal = Optional.empty();

    /** @param grace at most, whatever the pod asks for */
    record TerminationRequest(Failure failure, Duration grace) {}

    /** Completes when the pod takes nothing of the machine any more, and its last status is known. */
    final CompletableFuture<Void> cleared = new CompletableFuture<>();

    final PodResizer resize;

    PodWorkerState(Pod pod, PodResizer resize) {
        this.resize = resize;
        this.pod = pod;
        this.identity = PodIdentity.of(pod);
        boolean running =
                pod.getStatus() != null && "Running".equals(pod.getStatus().getPhase());
        this.pendingSince = running ? OptionalLong.empty() : OptionalLong.of(System.nanoTime());
    }

    private static RetryDelays retries(Duration first, Duration longest) {
        return new RetryDelays(new Backoff(first, longest));
    }

    /** The newest that a source has said. */
    Pod pod() {
        return pod;
    }

    void update(Pod newest) {
        pod = newest;
        if (deleting()) {
            ending.complete(null);
        }
    }

    /** The source has the pod no more. */
    void remove() {
        removed = true;
        ending.complete(null);
    }

    boolean removed() {
        return removed;
    }

    boolean deleting() {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    /** Read once, for the file is removed with the pod. */
    String message(RuntimeContainer ended) {
        return messages.computeIfAbsent(ended.id(), id -> TerminationMessages.read(ended));
    }
}
