package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.container.ContainerStartException;
import org.nakhoda.node.container.ContainerStarter;
import org.nakhoda.node.container.CriContainerConfigBuilder;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.runtime.PodRestartRound;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.runtime.RuntimeSandbox;
import org.nakhoda.node.sandbox.SandboxManager;
import org.nakhoda.node.spec.DownwardApi;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs.Failure;
import org.nakhoda.node.status.WaitingReason;
import org.nakhoda.node.volume.VolumeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One turn of a pod's loop: reads what the runtime has, does what is to be done next, publishes the status. It waits for
 * nothing that may take long (image pulls and stops run in the background and wake the loop), so a pod can be ended at any
 * time.
 */
final class PodSync {
    private static final Logger LOG = LoggerFactory.getLogger(PodSync.class);
    private static final Duration REFRESH = Duration.ofMinutes(1);
    private static final Duration LOOK_FOR_IMAGES = Duration.ofSeconds(10);

    private final PodWorkerContext services;
    private final PodTeardown teardown;
    private final PodAdmissionSteps entry;
    private final PodStatusReporter reports;

    PodSync(PodWorkerContext services) {
        this.services = services;
        this.teardown = new PodTeardown(services);
        this.entry = new PodAdmissionSteps(services);
        this.reports = new PodStatusReporter(services);
    }

    /** How a turn ended. */
    sealed interface Outcome {
        /** Look again then, even if nothing happens before. */
        record Requeue(Duration delay) implements Outcome {}

        /** Nothing of the pod is left. */
        record Removed() implements Outcome {}
    }

    Outcome sync(PodWorkerState state) {
        Pod pod = state.pod();
        PodRuntimeState runtime = services.reader().read(state.identity.uid());
        Optional<Duration> held = entry.pass(state, pod, runtime);
        if (held.isPresent()) {
            return new Outcome.Requeue(held.get());
        }
        if (!state.over && outOfTime(state, pod)) {
            return new Outcome.Requeue(Duration.ZERO);
        }
        if (!state.over && state.dismissal.isPresent()) {
            dismiss(state, pod, state.dismissal.get());
        }
        if (state.deleting() || state.removed() || state.over) {
            services.probes().track(pod, runtime, reports.addresses(pod, runtime));
            return teardown.continueWith(state, services.resizes().allocations().granted(pod), runtime);
        }
        return run(state, state.resize.settle(pod), runtime);
    }

    private void dismiss(PodWorkerState state, Pod pod, PodWorkerState.TerminationRequest dismissal) {
        state.failure = Optional.of(dismissal.failure());
        state.stopDeadline = Optional.of(services.clock().instant().plus(dismissal.grace()));
        state.over = true;
        services.events()
                .warning(
                        pod,
                        "",
                        dismissal.failure().reason(),
                        dismissal.failure().message());
    }

    private boolean outOfTime(PodWorkerState state, Pod pod) {
        Long seconds = pod.getSpec().getActiveDeadlineSeconds();
        Optional<Instant> started = services.statuses()
                .last(state.identity.uid())
                .or(() -> Optional.ofNullable(pod.getStatus()))
                .flatMap(status -> Timestamps.parse(status.getStartTime()));
        if (seconds == null
                || started.isEmpty()
                || services.clock().instant().isBefore(started.get().plusSeconds(seconds))) {
            return false;
        }
        state.failure = Optional.of(
                new Failure("DeadlineExceeded", "Pod was active on the node longer than the specified deadline"));
        services.events()
                .normal(pod, "", "DeadlineExceeded", state.failure.get().message());
        state.over = true;
        state.ending.complete(null);
        return true;
    }

    private Outcome run(PodWorkerState state, Pod pod, PodRuntimeState found) {
        PodRuntimeState runtime = found;
        Instant now = services.clock().instant();
        services.probes().track(pod, runtime, reports.addresses(pod, runtime));
        PodPlan plan = plan(state, pod, runtime, now);
        if (plan.finished()) {
            state.over = true;
            return teardown.continueWith(state, pod, runtime);
        }
        Duration again = REFRESH;
        Map<String, Path> volumes;
        try {
            // before all else that the pod gets: by its folder the next agent finds it, should this one die
            Files.createDirectories(services.files().pod(state.identity.uid()));
            boolean sized = state.resize.apply(pod, runtime);
            if (!services.equipment().prepare(pod)) {
                reports.publish(state, pod, runtime);
                return new Outcome.Requeue(state.syncRetries.next());
            }
            volumes = services.volumes().prepare(pod, placement(pod, runtime));
            if (plan.newSandbox()) {
                reports.publish(state, pod, runtime);
                if (now.isBefore(state.sandboxRetryAt)) {
                    return new Outcome.Requeue(Duration.between(now, state.sandboxRetryAt));
                }
                Optional<Duration> failed = newSandbox(state, pod, runtime, now);
                if (failed.isPresent()) {
                    return new Outcome.Requeue(failed.get());
                }
                runtime = services.reader().read(state.identity.uid());
                plan = plan(state, pod, runtime, now);
            }
            again = carryOut(state, pod, runtime, plan, volumes);
            if (sized) {
                state.syncRetries.reset();
            } else {
                again = Collections.min(List.of(again, state.syncRetries.next()));
            }
        } catch (VolumeException e) {
            services.events().warning(pod, "", "FailedMount", e.getMessage());
            again = state.syncRetries.next();
        } catch (IllegalArgumentException e) {
            // A value of the pod cannot be used in a file, a path or the runtime's configuration.
            services.events().warning(pod, "", "FailedSync", "Invalid pod: " + e.getMessage());
            again = REFRESH;
        } catch (IOException e) {
            services.events().warning(pod, "", "FailedSync", e.toString());
            LOG.warn("{}: {}", state.identity, e.toString());
            again = state.syncRetries.next();
        }
        runtime = services.reader().read(state.identity.uid());
        services.probes().track(pod, runtime, reports.addresses(pod, runtime));
        ContainerGarbageCollector.remove(services, state.identity.uid(), runtime);
        reports.publish(state, pod, runtime);
        return new Outcome.Requeue(sooner(again, pod, state));
    }

    private Duration sooner(Duration again, Pod pod, PodWorkerState state) {
        Long seconds = pod.getSpec().getActiveDeadlineSeconds();
        Optional<Instant> started =
                services.statuses().last(state.identity.uid()).flatMap(s -> Timestamps.parse(s.getStartTime()));
        if (seconds == null || started.isEmpty()) {
            return again;
        }
        Duration left =
                Duration.between(services.clock().instant(), started.get().plusSeconds(seconds));
        return left.compareTo(again) < 0 ? left : again;
    }

    private PodPlan plan(PodWorkerState state, Pod pod, PodRuntimeState runtime, Instant now) {
        Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .forEach(container -> services.backoff().observe(state.identity.uid(), container));
        return PodPlan.of(
                pod,
                runtime,
                services.probes(),
                ended -> services.backoff().restartAt(state.identity.uid(), ended),
                now);
    }

    /** @return when to try again, if it failed */
    private Optional<Duration> newSandbox(PodWorkerState state, Pod pod, PodRuntimeState runtime, Instant now)
            throws IOException {

        int attempt = runtime.sandbox().map(old -> old.attempt() + 1).orElse(0);
        try {
            Optional<String> fault = services.sandboxes().networkFault(pod);
            if (fault.isPresent()) {
                services.events().warning(pod, "", "NetworkNotReady", "network is not ready: " + fault.get());
                Duration delay = state.networkRetries.next();
                state.sandboxRetryAt = now.plus(delay);
                return Optional.of(delay);
            }
            state.networkRetries.reset();
            if (attempt > 0) {
                services.events()
                        .normal(pod, "", "SandboxChanged", "Pod sandbox changed, it will be killed and re-created.");
            }
            for (RuntimeSandbox old : runtime.sandboxes()) {
                services.cri().stopPodSandbox(old.id());
            }
            String parent = services.cgroups().parent(state.identity.uid(), PodResourceRequirements.qosClass(pod));
            services.cgroups().limitHugePages(pod, MachineInfo.hugePages());
            services.activity().happened(OperationMetrics.Kind.SANDBOX, sort(pod));
            services.sandboxes().run(pod, attempt, parent);
            state.sandboxRetries.reset();
            return Optional.empty();
        } catch (CriException | SandboxManager.NoHandlerException e) {
            services.activity().happened(OperationMetrics.Kind.SANDBOX_FAILURE, sort(pod));

            if (!(e instanceof CriException ofRuntime && ofRuntime.kind() == CriException.Kind.UNAVAILABLE)) {
                String message = "Failed to create pod sandbox: " + e.getMessage();
                services.events().warning(pod, "", "FailedCreatePodSandBox", message);
            }
            Duration delay = state.sandboxRetries.next();
            state.sandboxRetryAt = now.plus(delay);
            return Optional.of(delay);
        }
    }

    private static String sort(Pod pod) {
        return Boolean.FALSE.equals(pod.getSpec().getHostUsers()) ? OperationMetrics.USER_NAMESPACE : "";
    }

    /** @return when to look again */
    private Duration carryOut(
            PodWorkerState state, Pod pod, PodRuntimeState runtime, PodPlan plan, Map<String, Path> volumes)
            throws IOException {
        Instant now = services.clock().instant();
        String address = reports.addresses(pod, runtime).stream().findFirst().orElse("");
        if (!plan.starts().isEmpty()) {
            services.hostNames()
                    .writeHosts(
                            pod,
                            reports.addresses(pod, runtime),
                            services.files().etcHosts(state.identity.uid()));
        }
        for (PodPlan.Stop stop : plan.stops()) {
            Duration grace = stop.grace().orElse(PodSpecs.grace(pod));
            services.stops().stop(pod, stop.container(), stop.reason(), now, grace, address);
        }
        Duration again = REFRESH;
        noteBackoffs(state, pod, plan);
        if (!services.policies().isInForce(pod, reports.addresses(pod, runtime))) {
            return again; // woken when it is
        }
        for (Container container : plan.starts()) {
            if (state.ending.isDone()) {
                return Duration.ZERO;
            }
            Optional<Instant> retryAt = start(state, pod, runtime, container, volumes, address);
            Duration delay = retryAt.map(at -> Duration.between(now, at)).orElse(again);
            again = delay.compareTo(again) < 0 ? delay : again;
        }
        Duration untilRestart =
                plan.wakeAt().map(at -> Duration.between(now, at)).orElse(again);
        return untilRestart.compareTo(again) < 0 ? untilRestart : again;
    }

    private void noteBackoffs(PodWorkerState state, Pod pod, PodPlan plan) {
        state.waiting
                .keySet()
                .removeIf(name -> !plan.waiting().containsKey(name)
                        && plan.starts().stream().noneMatch(c -> c.getName().equals(name)));
        for (String name : plan.waiting().keySet()) {
            Duration delay = services.backoff().delay(state.identity.uid(), name);
            WaitingReason waiting = new WaitingReason(
                    "CrashLoopBackOff",
                    "back-off " + readable(delay) + " restarting failed container=" + name + " pod=" + state.identity);
            if (!waiting.equals(state.waiting.put(name, waiting))) {
                services.events()
                        .warning(
                                pod,
                                name,
                                "BackOff",
                                "Back-off restarting failed container " + name + " in pod " + state.identity);
            }
        }
    }

    private static String readable(Duration delay) {
        return delay.toMinutesPart() > 0 || delay.toMinutes() > 0
                ? delay.toMinutes() + "m" + delay.toSecondsPart() + "s"
                : delay.toSeconds() + "s";
    }

    /** @return when to try again, if it did not start */
    private Optional<Instant> start(
            PodWorkerState state,
            Pod pod,
            PodRuntimeState runtime,
            Container container,
            Map<String, Path> volumes,
            String address) {
        String uid = state.identity.uid();
        String name = container.getName();
        Optional<Instant> held = state.starts.heldUntil(name, services.clock().instant());
        if (held.isPresent()) {
            return held;
        }
        Optional<RuntimeContainer> latest = runtime.latest(name);
        latest.filter(c -> c.state() == RuntimeContainer.State.CREATED)
                .ifPresent(c -> services.cri().removeContainer(c.id()));
        int attempt = latest.map(c -> c.attempt() + 1).orElseGet(() -> attemptsReported(pod, name));
        int round = new PodRestartRound(pod, runtime).number();
        RuntimeSandbox sandbox = runtime.readySandbox().orElseThrow();
        String parent = services.cgroups().parent(uid, PodResourceRequirements.qosClass(pod));
        ContainerStarter.SandboxTarget place = new ContainerStarter.SandboxTarget(
                sandbox.id(), services.sandboxes().config(pod, sandbox.attempt(), parent), address);
        Optional<String> debugTarget =
                PodSpecs.debugTarget(pod, name).flatMap(runtime::latest).map(RuntimeContainer::id);
        DownwardApi.Placement placement = placement(pod, runtime);
        try {
            ContainerStarter.Outcome outcome = services.starter()
                    .start(
                            pod,
                            container,
                            place,
                            image -> new CriContainerConfigBuilder.Inputs(
                                    pod, container, attempt, round, image, placement, volumes, debugTarget),
                            state.ending);
            if (outcome instanceof ContainerStarter.Outcome.Waiting waiting) {
                state.waiting.put(name, new WaitingReason(waiting.reason(), waiting.message()));
                // somebody may bring the image to the node meanwhile
                Instant look = services.clock().instant().plus(LOOK_FOR_IMAGES);
                return waiting.retryAt().map(at -> at.isAfter(look) ? look : at);
            }
            state.waiting.remove(name);
            if (outcome instanceof ContainerStarter.Outcome.Started) {
                state.starts.started(name);
                latest.filter(RuntimeContainer::exited).ifPresent(ended -> services.backoff()
                        .restarted(uid, ended, services.clock().instant()));
                PodRuntimeState withIt = services.reader().read(uid);
                // first, or one without probes would be told as running and not ready
                services.probes().track(pod, withIt, reports.addresses(pod, withIt));
                reports.publish(state, pod, withIt);
            }
            return Optional.empty();
        } catch (ContainerStartException e) {
            services.activity().happened(OperationMetrics.Kind.CONTAINER_FAILURE, sort(pod));
            LOG.debug("Pod {}: failed to start container {}: {}", state.identity, name, e.getMessage());
            state.waiting.put(name, new WaitingReason(e.reason(), e.getMessage()));
            latest.filter(RuntimeContainer::exited).ifPresent(ended -> services.backoff()
                    .restarted(uid, ended, services.clock().instant()));
        } catch (KubernetesClientException e) {
            state.waiting.put(
                    name,
                    new WaitingReason(
                            "CreateContainerConfigError", "the API server request failed: " + e.getMessage()));
        }
        return Optional.of(state.starts.failed(name, services.clock().instant()));
    }

    /** How often the container was made before, if the runtime has none of it any more. */
    private static int attemptsReported(Pod pod, String name) {
        if (pod.getStatus() == null) {
            return 0;
        }
        return pod.getStatus().getContainerStatuses().stream()
                .filter(s -> s.getName().equals(name) && s.getContainerID() != null)
                .map(s -> s.getRestartCount() + 1)
                .findFirst()
                .orElse(0);
    }

    private DownwardApi.Placement placement(Pod pod, PodRuntimeState runtime) {
        return new DownwardApi.Placement(
                services.node().name(), services.node().addresses(), reports.addresses(pod, runtime));
    }
}
