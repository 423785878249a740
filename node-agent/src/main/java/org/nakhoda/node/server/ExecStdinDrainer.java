package org.nakhoda.node.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.json.Json;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees containerd when a command of {@code exec} has ended with its input's pipe full. containerd tells the exit status only
 * after its write to that pipe has returned, and its shim keeps the pipe open without reading: the client would wait for ever.
 * So after each such command's end the pipe is emptied, until containerd removes it. Other runtimes are left alone.
 */
public final class ExecStdinDrainer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExecStdinDrainer.class);
    private static final Duration RECONNECT = Duration.ofSeconds(1);

    /** By then containerd is done with most commands by itself. */
    private static final Duration FIRST_LOOK = Duration.ofMillis(100);

    private static final Duration RARE_LOOKS = Duration.ofSeconds(5);

    private final CriClient cri;
    private final Executor executor;
    private volatile boolean closed;

    /** @param executor gives one thread for as long as {@code cri} is open */
    public ExecStdinDrainer(CriClient cri, Executor executor) {
        this.cri = cri;
        this.executor = executor;
    }

    public void start() {
        executor.execute(this::follow);
    }

    private void follow() {
        try {
            String state = Json.parse(cri.status(true).getInfoOrDefault("config", "{}"))
                    .path("stateDir")
                    .asString("");
            if (state.isEmpty()) {
                return;
            }
            cri.followContainerdExecExits((container, exec) -> ended(Path.of(state), container, exec));
        } catch (CriException e) {
            if (e.kind() == CriException.Kind.UNIMPLEMENTED) {
                return;
            }
            LOG.debug("Container runtime stream of exec exits failed: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Failed to watch for exec exits, retrying", e);
        }
        after(RECONNECT, this::follow);
    }

    private void ended(Path state, String container, String exec) {
        try {
            ExecPipes.withInput(state, container, exec).ifPresent(pipes -> look(pipes, FIRST_LOOK));
        } catch (IOException e) {
            LOG.warn("Failed to check for unread exec input in container {}: {}", container, e.toString());
        }
    }

    private void look(ExecPipes pipes, Duration delay) {
        after(delay, () -> {
            if (pipes.exist()) {
                pipes.dropAbandonedInput();
                look(pipes, delay.compareTo(RARE_LOOKS) < 0 ? delay.multipliedBy(2) : delay);
            }
        });
    }

    private void after(Duration delay, Runnable task) {
        if (!closed) {
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, executor)
                    .execute(task);
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
