package org.nakhoda.node.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.log.RotatedContainerLogs;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.runtime.RuntimeSandbox;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what is left of containers that ended before others of the same name: the last one of each stays, for its log
 * and its status.
 */
final class ContainerGarbageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerGarbageCollector.class);

    private ContainerGarbageCollector() {}

    static void remove(PodWorkerContext services, String uid, PodRuntimeState runtime) {
        Set<String> names = new HashSet<>();
        runtime.containers().forEach(container -> names.add(container.name()));
        Set<String> usedSandboxes = new HashSet<>();
        for (String name : names) {
            List<RuntimeContainer> ended = runtime.named(name).stream()
                    .filter(RuntimeContainer::exited)
                    .toList();
            ended.stream().skip(1).forEach(container -> remove(services, uid, container));
            ended.stream().limit(1).forEach(container -> usedSandboxes.add(container.sandboxId()));
        }
        for (RuntimeSandbox sandbox : runtime.sandboxes().stream().skip(1).toList()) {
            if (!sandbox.ready() && !usedSandboxes.contains(sandbox.id())) {
                try {
                    services.cri().removePodSandbox(sandbox.id());
                } catch (CriException e) {
                    LOG.debug("Failed to remove sandbox {}: {}", sandbox.id(), e.getMessage());
                }
            }
        }
    }

    private static void remove(PodWorkerContext services, String uid, RuntimeContainer container) {
        try {
            services.cri().removeContainer(container.id());
            if (!container.logPath().isEmpty()) {
                new RotatedContainerLogs(Path.of(container.logPath())).deleteWithTheLog();
            }
            // Where a volume is mounted at the message's path, the file belongs to that volume.
            Optional<Path> message = container
                    .messageFile()
                    .filter(file -> file.startsWith(services.files().terminationMessages(uid)));
            if (message.isPresent()) {
                Files.deleteIfExists(message.get());
            }
        } catch (CriException | IOException e) {
            LOG.debug("Failed to remove container {}: {}", container.id(), e.getMessage());
        }
    }
}
