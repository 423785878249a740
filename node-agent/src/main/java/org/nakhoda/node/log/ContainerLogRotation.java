package org.nakhoda.node.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.Container;
import org.nakhoda.node.cri.v1.ContainerState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps running containers' logs from filling the disk: one above 10 MiB is put aside, and the runtime begins another. It has a thread of
 * its own, for compressing takes time and the runtime may hang.
 */
public final class ContainerLogRotation implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerLogRotation.class);
    private static final long LARGEST = 10L << 20;
    private static final int EVERY_SECONDS = 10;

    private final CriClient cri;
    private final Path logs;
    private final ContainerLogSymlinks links;
    private final InstantSource clock;
    private final ScheduledExecutorService thread;

    /** Where each container writes, by its id; of that thread only. */
    private final Map<String, String> paths = new HashMap<>();

    /** @param logs has those of all pods */
    public ContainerLogRotation(
            CriClient cri, Path logs, ContainerLogSymlinks links, InstantSource clock, ThreadFactory threads) {
        this.cri = cri;
        this.logs = logs;
        this.links = links;
        this.clock = clock;
        this.thread = Executors.newSingleThreadScheduledExecutor(threads);
    }

    public void start() {
        thread.scheduleWithFixedDelay(this::look, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    private void look() {
        try {
            List<String> running = cri.listContainers(Map.of()).stream()
                    .filter(container -> container.getState() == ContainerState.CONTAINER_RUNNING)
                    .map(Container::getId)
                    .toList();
            paths.keySet().retainAll(Set.copyOf(running));
            running.forEach(this::lookAfter);
            links.removeDangling(logs);
        } catch (CriException e) {
            LOG.debug("Skipping log rotation: the container runtime does not respond: {}", e.getMessage());
        } catch (IOException | RuntimeException e) {
            LOG.warn("Failed to rotate container logs, retrying: {}", e.toString());
        }
    }

    private void lookAfter(String container) {
        try {
            String path = paths.computeIfAbsent(
                    container, id -> cri.containerStatus(id).getLogPath());
            if (path.isEmpty()) {
                return;
            }
            Path log = Path.of(path);
            if (!Files.exists(log)) {
                // deleted by hand, or put aside by an agent that died then: the runtime writes into what nobody bounds
                cri.reopenContainerLog(container);
            } else if (Files.size(log) > LARGEST) {
                rotate(container, log);
            }
        } catch (IOException | CriException e) {
            LOG.warn("Failed to rotate the log of container {}: {}", container, e.toString());
        }
    }

    private void rotate(String container, Path log) throws IOException {
        RotatedContainerLogs old = new RotatedContainerLogs(log);
        Path aside = old.nameAt(clock.instant());
        Files.move(log, aside);
        try {
            cri.reopenContainerLog(container);
        } catch (CriException e) {
            // the runtime still writes into the old file
            Files.move(aside, log);
            throw e;
        }
        old.tidy();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
