package org.nakhoda.node.runtime;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.spec.RestartRules;

/**
 * One run of a pod's containers from the first init container on. An exit that a rule answers with {@code RestartAllContainers} ends it,
 * and the next begins in the same sandbox. Every container carries the number of its round, so that the runtime alone tells where a pod
 * is, also to another agent, and the containers of the round before can stay for their logs.
 */
public final class PodRestartRound {
    private final Pod pod;
    private final PodRuntimeState runtime;
    private final int newest;
    private final Optional<RuntimeContainer> cause;

    public PodRestartRound(Pod pod, PodRuntimeState runtime) {
        this.pod = pod;
        this.runtime = runtime;
        this.newest = runtime.containers().stream()
                .filter(this::takesPart)
                .mapToInt(PodRestartRound::numberOf)
                .max()
                .orElse(0);
        PodRuntimeState last = only(one -> numberOf(one) == newest);
        this.cause = members()
                .flatMap(container -> last.latest(container.getName()).filter(one -> ends(container, one)).stream())
                // the others have been killed for it, which their own rules may name, too
                .min(Comparator.comparing(PodRestartRound::end));
    }

    private static int numberOf(RuntimeContainer container) {
        return container.annotation(RuntimeLabels.ROUND).map(Integer::parseInt).orElse(0);
    }

    private Stream<Container> members() {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream());
    }

    /** Those that were added for debugging do not. */
    private boolean takesPart(RuntimeContainer container) {
        return members().anyMatch(member -> member.getName().equals(container.name()));
    }

    private PodRuntimeState only(Predicate<RuntimeContainer> wanted) {
        return new PodRuntimeState(
                runtime.sandboxes(),
                runtime.containers().stream().filter(wanted).toList());
    }

    /** An exit that the node has brought about, for a new specification or at the pod's end, does not count. */
    private boolean ends(Container container, RuntimeContainer latest) {
        return latest.exited()
                && RestartRules.restartAll(container, latest.exitCode())
                && !latest.isOutdatedBy(pod, container)
                && !isFinished(
                        only(one -> numberOf(one) == newest && (!one.exited() || end(one).isBefore(end(latest)))));
    }

    private static Instant end(RuntimeContainer ended) {
        return ended.finishedAt().orElse(ended.createdAt());
    }

    /** The container whose exit has ended the round before, until the first of this one is made. */
    public Optional<RuntimeContainer> cause() {
        return cause;
    }

    /** Of the containers that are made now. */
    public int number() {
        return cause.isPresent() ? newest + 1 : newest;
    }

    public boolean isFormer(RuntimeContainer container) {
        return takesPart(container) && numberOf(container) < number();
    }

    /** What has to end before this round can begin. */
    public List<RuntimeContainer> lingering() {
        return only(this::isFormer).alive();
    }

    /** Without the containers of former rounds. */
    public PodRuntimeState runtime() {
        return only(one -> !isFormer(one));
    }

    /** Whether nothing will run any more: an init container has failed for good, or all main containers have ended for good. */
    public boolean isFinished() {
        return isFinished(runtime());
    }

    private boolean isFinished(PodRuntimeState seen) {
        return pod.getSpec().getInitContainers().stream()
                        .filter(init -> !PodSpecs.isSidecar(init))
                        .anyMatch(init -> seen.latest(init.getName())
                                .filter(one -> one.exited()
                                        && !one.succeeded()
                                        && !RestartRules.restart(pod, init, one.exitCode()))
                                .isPresent())
                || pod.getSpec().getContainers().stream().allMatch(main -> seen.latest(main.getName())
                        .filter(one -> one.exited() && !runsAgain(main, one))
                        .isPresent());
    }

    public boolean runsAgain(Container container, RuntimeContainer ended) {
        return ended.isOutdatedBy(pod, container) || RestartRules.restart(pod, container, ended.exitCode());
    }
}
