package org.nakhoda.node.status;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.node.probe.ProbeResults;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.RuntimeContainer;

/**
 * Everything that a pod's status is computed from.
 *
 * @param pod with the status that the API has, whose times are kept where nothing changed
 * @param hostAddresses of its node, at least one
 * @param addresses of the pod; empty while it has none
 * @param waiting why containers wait, by name
 * @param ended why the pod as a whole has failed, if it has
 * @param terminal whether nothing of the pod runs or will run
 * @param messages the termination message of a container that has ended
 */
public record PodStatusInputs(
        Pod pod,
        PodRuntimeState runtime,
        ProbeResults probes,
        List<String> hostAddresses,
        List<String> addresses,
        Map<String, WaitingReason> waiting,
        Optional<Failure> ended,
        boolean terminal,
        String runtimeName,
        Function<RuntimeContainer, String> messages,
        Instant now) {

    /** Whether nothing of it is started any more. */
    boolean isEnding() {
        return terminal || ended.isPresent() || pod.getMetadata().getDeletionTimestamp() != null;
    }

    /** Why a pod failed that was refused, ended by its node or out of time. */
    public record Failure(String reason, String message) {
        public static final String EVICTED = "Evicted";
        public static final String PREEMPTED = "Preempting";
        public static final Failure SHUTDOWN =
                new Failure("Terminated", "Pod was terminated in response to imminent node shutdown.");

        /** Whether it is the node that wanted it gone. */
        public boolean isDisruption() {
            return isEviction() || reason.equals(PREEMPTED) || equals(SHUTDOWN);
        }

        public boolean isEviction() {
            return reason.equals(EVICTED);
        }
    }
}
