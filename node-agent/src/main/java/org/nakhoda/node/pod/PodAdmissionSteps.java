package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.status.PodStatusGenerator;
import org.nakhoda.node.status.PodStatusInputs.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a pod through the steps of the node's admission, each of which may reject it. One of which the runtime has something has come it
 * before.
 *
 * <pre>
 * the node takes it --> the pods that make room for it have ended --> it is allotted its equipment
 * </pre>
 */
final class PodAdmissionSteps {
    private static final Logger LOG = LoggerFactory.getLogger(PodAdmissionSteps.class);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private final PodWorkerContext services;
    private final PodStatusReporter reports;

    PodAdmissionSteps(PodWorkerContext services) {
        this.services = services;
        this.reports = new PodStatusReporter(services);
    }

    /** @return when the pod's next turn is due, if this one cannot go on */
    Optional<Duration> pass(PodWorkerState state, Pod pod, PodRuntimeState runtime) {
        boolean moreRoomSoon = !state.predecessors.isDone() && !state.ending.isDone();
        Optional<Failure> refusal = state.admitted ? Optional.empty() : admit(state, pod, runtime);
        if (refusal.isPresent() && moreRoomSoon) {
            // the scheduler no longer counts a pod that was deleted by force
            return Optional.of(LOOK_AGAIN);
        }
        if (state.unequipped && !state.ending.isDone()) {
            if (!state.room.isDone()) {
                state.admitted = true;
                reports.publish(state, pod, runtime);
                return Optional.of(LOOK_AGAIN);
            }
            refusal = services.equipment().allot(pod).map(no -> new Failure(no.reason(), no.message()));
            state.unequipped = false;
        }
        refusal.ifPresent(why -> refuse(state, pod, runtime, why));
        state.admitted = true;
        // the next turn gives back what some equipment had allotted before other refused
        return refusal.map(why -> Duration.ZERO);
    }

    private Optional<Failure> admit(PodWorkerState state, Pod pod, PodRuntimeState runtime) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if ("Succeeded".equals(phase) || "Failed".equals(phase)) {
            // ended before the agent was restarted; its status stands
            state.over = true;
            return Optional.empty();
        }
        if (!runtime.isEmpty() || state.deleting() || state.removed()) {
            return Optional.empty();
        }
        Optional<Failure> refusal = services.confinement().refusal(pod).or(() -> services.admission()
                .refusal(pod));
        if (refusal.isEmpty()) {
            state.unequipped = true;
            services.confinement().warning(pod).ifPresent(text -> services.events()
                    .warning(pod, "", "SELinuxUnsupported", text));
        }
        return refusal;
    }

    private void refuse(PodWorkerState state, Pod pod, PodRuntimeState runtime, Failure why) {
        LOG.info("Rejected pod {}: {}", state.identity, why.message());
        state.failure = Optional.of(why);
        state.over = true;
        services.events().warning(pod, "", why.reason(), why.message());
        services.statuses().publish(pod, PodStatusGenerator.refused(reports.facts(state, pod, runtime, true)), false);
        state.cleared.complete(null);
    }
}
