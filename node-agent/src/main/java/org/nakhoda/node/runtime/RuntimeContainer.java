package org.nakhoda.node.runtime;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.node.spec.PodSpecs;

/**
 * A container as the runtime has it.
 *
 * @param attempt how many containers of this name the pod had before
 * @param image as the runtime names it
 * @param imageRef the image's digest or id
 * @param messageFile where on the node the container leaves its termination message
 */
public record RuntimeContainer(
        String id,
        String name,
        int attempt,
        String sandboxId,
        State state,
        Instant createdAt,
        Optional<Instant> startedAt,
        Optional<Instant> finishedAt,
        int exitCode,
        String reason,
        String message,
        String image,
        String imageRef,
        String logPath,
        Optional<Path> messageFile,
        Map<String, String> annotations,
        RuntimeReportedGrants granted) {

    public RuntimeContainer(
            String id,
            String name,
            int attempt,
            String sandboxId,
            State state,
            Instant createdAt,
            Optional<Instant> startedAt,
            Optional<Instant> finishedAt,
            int exitCode,
            String reason,
            String message,
            String image,
            String imageRef,
            String logPath,
            Optional<Path> messageFile,
            Map<String, String> annotations) {
        this(
                id,
                name,
                attempt,
                sandboxId,
                state,
                createdAt,
                startedAt,
                finishedAt,
                exitCode,
                reason,
                message,
                image,
                imageRef,
                logPath,
                messageFile,
                annotations,
                RuntimeReportedGrants.UNTOLD);
    }

    /** In the order of its life. */
    public enum State {
        CREATED,
        RUNNING,
        EXITED,
        /** The runtime does not know; it has to be stopped and made again. */
        UNKNOWN
    }

    public boolean running() {
        return state == State.RUNNING;
    }

    public boolean exited() {
        return state == State.EXITED;
    }

    public boolean succeeded() {
        return exited() && exitCode == 0;
    }

    /** Whether it was made of another specification, in a way that needs a new container. */
    public boolean isOutdatedBy(Pod pod, Container wanted) {
        return differs(RuntimeLabels.HASH, PodSpecs.hash(wanted))
                || differs(RuntimeLabels.FIXED_SIZE, PodSpecs.fixedSize(wanted))
                || differs(RuntimeLabels.FIXED_POD_LIMITS, PodSpecs.fixedPodLimits(pod, wanted));
    }

    /** A container of an earlier agent may lack the annotation, and is not made anew for that. */
    private boolean differs(String annotation, String wanted) {
        return annotation(annotation).filter(value -> !value.equals(wanted)).isPresent();
    }

    public Optional<String> annotation(String name) {
        return Optional.ofNullable(annotations.get(name));
    }
}
