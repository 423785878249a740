package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.runtime.RuntimeSandbox;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs;
import org.nakhoda.node.volume.DirectoryTrees;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of a pod, in steps that can be taken again after a restart of the agent:
 *
 * <pre>
 * main containers stop --> sidecars stop, the last one first --> sandbox stops --> volumes and control group go
 *   --> if the pod was deleted: containers, sandboxes and logs go --> last status, and the object is deleted
 * </pre>
 *
 * A pod that has ended by itself keeps its dead containers and their logs until somebody deletes it; one that was evicted does not.
 */
final class PodTeardown {
    private static final Logger LOG = LoggerFactory.getLogger(PodTeardown.class);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);
    private static final Duration LEAST = Duration.ofSeconds(2);

    private final PodWorkerContext services;
    private final PodStatusReporter reports;

    PodTeardown(PodWorkerContext services) {
        this.services = services;
        this.reports = new PodStatusReporter(services);
    }

    PodSync.Outcome continueWith(PodWorkerState state, Pod pod, PodRuntimeState runtime) {
        services.probes().onlyReadiness(state.identity.uid());
        if (!runtime.alive().isEmpty()) {
            stopContainers(state, pod, runtime);
            reports.publish(state, pod, runtime);
            return new PodSync.Outcome.Requeue(LOOK_AGAIN);
        }
        boolean leave = state.deleting() || state.removed();
        PodStatus last = reports.status(state, pod, runtime, true);
        boolean statusStands = isOver(pod) || (state.cleared.isDone() && !leave);
        try {
            clear(state, runtime, leave);
        } catch (CriException | IOException e) {
            LOG.warn("Failed to tear down pod {}, retrying: {}", state.identity, e.getMessage());
            return new PodSync.Outcome.Requeue(state.teardownRetries.next());
        }
        if (!state.removed() && (leave || !statusStands)) {
            services.statuses().publish(pod, statusStands ? pod.getStatus() : last, state.deleting());
        }
        state.cleared.complete(null);
        return leave ? new PodSync.Outcome.Removed() : new PodSync.Outcome.Requeue(Duration.ofMinutes(5));
    }

    private static boolean isOver(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    private void stopContainers(PodWorkerState state, Pod pod, PodRuntimeState runtime) {
        Instant now = services.clock().instant();
        Instant wanted = state.forced ? now : now.plus(PodSpecs.grace(pod));
        Instant deadline = state.stopDeadline.filter(d -> d.isBefore(wanted)).orElse(wanted);
        state.stopDeadline = Optional.of(deadline);
        Duration left = Duration.between(now, deadline);
        Duration grace = left.compareTo(LEAST) < 0
                ? (PodSpecs.grace(pod).compareTo(LEAST) < 0 ? PodSpecs.grace(pod) : LEAST)
                : left;
        String address = reports.addresses(pod, runtime).stream().findFirst().orElse("");
        List<RuntimeContainer> next = nextToStop(pod, runtime.alive(), state.forced || left.isNegative());
        for (RuntimeContainer container : runtime.alive()) {
            if (next.contains(container)) {
                services.stops().stop(pod, container, "Stopping container " + container.name(), now, grace, address);
            } else {
                services.stops().beginHook(pod, container, grace, address);
            }
        }
    }

    /** Main containers first; sidecars after them, in the reverse order of their start. */
    static List<RuntimeContainer> nextToStop(Pod pod, List<RuntimeContainer> alive, boolean outOfTime) {
        List<String> sidecars =
                PodSpecs.sidecars(pod).stream().map(Container::getName).toList();
        Set<String> names = alive.stream().map(RuntimeContainer::name).collect(Collectors.toSet());
        if (outOfTime || sidecars.isEmpty()) {
            return alive;
        }
        if (!sidecars.containsAll(names)) {
            return alive.stream().filter(c -> !sidecars.contains(c.name())).toList();
        }
        for (int i = sidecars.size() - 1; i >= 0; i--) {
            String last = sidecars.get(i);
            if (names.contains(last)) {
                return alive.stream().filter(c -> c.name().equals(last)).toList();
            }
        }
        return alive;
    }

    private void clear(PodWorkerState state, PodRuntimeState runtime, boolean leave) throws IOException {
        PodIdentity identity = state.identity;
        for (RuntimeSandbox sandbox : runtime.sandboxes()) {
            if (sandbox.ready()) {
                services.cri().stopPodSandbox(sandbox.id());
            }
        }
        runtime.containers().stream().filter(RuntimeContainer::exited).forEach(state::message);
        if (!state.tornDown) {
            services.policies().forget(identity.uid());
            release(identity.uid());
            services.stops().forget(identity.uid());
            services.probes().stop(identity.uid());
            services.backoff().forget(identity.uid());
            services.images().forget(identity.uid());
            services.resizes().allocations().release(identity.uid());
            state.tornDown = true;
        }
        if (leave || state.failure.filter(PodStatusInputs.Failure::isEviction).isPresent()) {
            remove(identity, runtime);
        }
    }

    private void remove(PodIdentity identity, PodRuntimeState runtime) throws IOException {
        runtime.containers().forEach(container -> services.cri().removeContainer(container.id()));
        runtime.sandboxes().forEach(sandbox -> services.cri().removePodSandbox(sandbox.id()));
        DirectoryTrees.delete(services.files().logs(identity.namespace(), identity.name(), identity.uid()));
    }

    /** Ends a pod of which nothing is known but what the runtime has: it was deleted while the agent was away. */
    void removeOrphan(PodIdentity identity) throws IOException {
        PodRuntimeState runtime = services.reader().read(identity.uid());
        for (RuntimeContainer container : runtime.alive()) {
            services.cri().stopContainer(container.id(), LEAST);
        }
        for (RuntimeSandbox sandbox : runtime.sandboxes()) {
            services.cri().stopPodSandbox(sandbox.id());
        }
        release(identity.uid());
        // last, for it is by these that the pod is found again
        remove(identity, runtime);
    }

    /** Ends a pod of which only files tell. */
    void removeFormer(String uid) throws IOException {
        release(uid);
        for (Path logs : services.files().logsOf(uid)) {
            DirectoryTrees.delete(logs);
        }
    }

    /** Gives back what a pod had of which no container runs. Its folder goes after its control group: by the folder a later agent finds the group. */
    private void release(String uid) throws IOException {
        long began = System.nanoTime();
        services.cgroups().removeByForce(uid);
        services.activity().ended(OperationMetrics.Kind.CGROUP, "destroy", began);
        services.volumes().remove(uid);
        services.equipment().release(uid);
    }
}
