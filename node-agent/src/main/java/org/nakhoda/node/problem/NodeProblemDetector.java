package org.nakhoda.node.problem;

import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.nakhoda.client.meta.ConditionAccessor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects problems of the machine. They are told and nothing follows from them: what to do with such a machine is for its owner, or a
 * program of his, to say.
 */
public final class NodeProblemDetector {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProblemDetector.class);

    private final Path directory;
    private final Path runtimeSocket;
    private final InstantSource clock;
    private final ProcessRestartHistory agent;
    private final ProcessRestartHistory runtime;
    private volatile Optional<String> hung = Optional.empty();

    /** @param directory the agent's own */
    public NodeProblemDetector(Path directory, Path runtimeSocket, InstantSource clock) {
        this.directory = directory;
        this.runtimeSocket = runtimeSocket;
        this.clock = clock;
        agent = new ProcessRestartHistory(directory.resolve("agent-starts"));
        agent.at(clock.instant());
        runtime = new ProcessRestartHistory(directory.resolve("runtime-starts"));
    }

    /** @param warnings takes the reason and the message of each event */
    public void followKernel(BiConsumer<String, String> warnings) {
        KernelLogFollower.follow((line, fresh) -> {
            heard(line);
            line.reason().filter(reason -> fresh).ifPresent(reason -> warnings.accept(reason, line.text()));
        });
    }

    void heard(KernelRecord line) {
        if (line.tellsOfAHungRuntime()) {
            hung = Optional.of(line.text());
        }
    }

    /** Without times. From one thread at a time. */
    public List<NodeCondition> conditions() {
        try {
            // a runtime makes its socket anew when it starts
            runtime.at(Files.getLastModifiedTime(runtimeSocket).toInstant());
        } catch (IOException e) {
            LOG.debug("Container runtime is not available: {}", e.toString());
        }
        return List.of(
                hung.map(text -> condition("KernelDeadlock", true, "RuntimeHung", text))
                        .orElse(condition("KernelDeadlock", false, "KernelHasNoDeadlock", "kernel has no deadlock")),
                Files.isWritable(directory)
                        ? condition(
                                "ReadonlyFilesystem", false, "FilesystemIsNotReadOnly", "Filesystem is not read-only")
                        : condition("ReadonlyFilesystem", true, "FilesystemIsReadOnly", directory + " is not writable"),
                restarts("FrequentKubeletRestart", agent, "the agent"),
                restarts("FrequentContainerdRestart", runtime, "the runtime"));
    }

    private NodeCondition restarts(String type, ProcessRestartHistory starts, String who) {
        return starts.areFrequent(clock.instant())
                ? condition(
                        type,
                        true,
                        type,
                        who + " has been restarted at least " + ProcessRestartHistory.FREQUENT + " times in "
                                + ProcessRestartHistory.WITHIN.toMinutes() + " minutes")
                : condition(type, false, "No" + type, who + " is functioning properly");
    }

    private static NodeCondition condition(String type, boolean holds, String reason, String message) {
        return new NodeConditionBuilder()
                .withType(type)
                .withStatus(holds ? ConditionAccessor.TRUE : ConditionAccessor.FALSE)
                .withReason(reason)
                .withMessage(message)
                .build();
    }
}
