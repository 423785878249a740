package org.nakhoda.client.component;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.nakhoda.client.ControlPlane;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.client.connect.ComponentConnection;
import org.nakhoda.client.connect.HttpsControlPlane;
import org.nakhoda.config.resolver.ProcessSettings;
import org.nakhoda.config.settings.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifecycle of one control plane component, driven by the ticks of an EJB timer, or by its own where the server's timers would outlive
 * it.
 *
 * <pre>
 * WAITING --a beat finds settings--> WORKING, or IDLE if they have no work for it --close--> CLOSED
 * </pre>
 *
 * <p>All is done on threads of its own from the server's factory. The server's executor is shared with other applications and may
 * have four threads, and what libraries leave in a thread that outlives the application keeps all its classes in memory.
 */
public final class ComponentLifecycle implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ComponentLifecycle.class);
    private static final Duration BETWEEN_BEATS = Duration.ofSeconds(1);

    private final ReentrantLock lifeLock = new ReentrantLock();
    private final ControlPlaneComponent part;
    private final Optional<ComponentHost> deployment;
    private final Function<Place, Work> maker;
    private final ManagedThreadPool executor;

    @GuardedBy("lifeLock")
    private Work work;

    @GuardedBy("lifeLock")
    private HttpsControlPlane remote;

    /** What the part does. Neither waits. */
    public record Work(Runnable beat, Runnable end) {
        public static final Work NONE = new Work(() -> {}, () -> {});
    }

    /** @param connection empty inside a master */
    public record Place(
            ControlPlane controlPlane,
            Executor executor,
            Optional<Settings> settings,
            Optional<ClientConfiguration> connection) {
        /** Whether this is a master that is told to leave the work to others. */
        public boolean leftToOthers() {
            return connection.isEmpty() && !settings.orElseThrow().embeddedComponents();
        }
    }

    /** @throws IllegalStateException if it is outside the WAR and finds no way to an API server */
    public ComponentLifecycle(
            ControlPlaneComponent part,
            Optional<ComponentHost> deployment,
            ThreadFactory threads,
            Function<Place, Work> maker) {
        this.part = part;
        this.deployment = deployment;
        this.maker = maker;
        this.executor = new ManagedThreadPool(part.component(), threads);
        if (deployment.isPresent()) {
            deployment.get().beforeStop(this::close);
        } else {
            work = remoteLocked(
                    ComponentConnection.find(part.certificate(), System.getProperties(), System.getenv()),
                    ProcessSettings.load(System.getProperties()));
        }
    }

    /** Returns at once. */
    public void beat() {
        try {
            executor.execute(this::beatHere);
        } catch (RejectedExecutionException e) {
            LOG.debug("Skipping a tick of {}: it is closed or busy", part.component());
        }
    }

    /** Beats until it is closed, without a timer. Returns at once. */
    public void keepBeating() {
        executor.execute(() -> {
            try {
                while (!executor.awaitEnd(BETWEEN_BEATS)) {
                    beatHere();
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void beatHere() {
        if (!lifeLock.tryLock()) {
            return;
        }
        try {
            if (work == null) {
                Optional<Settings> settings = deployment.orElseThrow().settings();
                if (settings.isEmpty()) {
                    return;
                }
                work = beginLocked(settings.get());
            }
            work.beat().run();
        } catch (RuntimeException e) {
            LOG.error("A tick of {} failed", part.component(), e);
        } finally {
            lifeLock.unlock();
        }
    }

    @GuardedBy("lifeLock")
    private Work beginLocked(Settings settings) {
        if (!settings.hosted().partsOnly()) {
            return maker.apply(new Place(
                    deployment.orElseThrow().controlPlane(), executor, Optional.of(settings), Optional.empty()));
        }
        Optional<ClientConfiguration> connection = part.connection(settings);
        return connection.isEmpty() ? Work.NONE : remoteLocked(connection.get(), Optional.of(settings));
    }

    @GuardedBy("lifeLock")
    private Work remoteLocked(ClientConfiguration connection, Optional<Settings> settings) {
        // not by the process's number, which is the same in all containers
        String identity = settings.map(Settings::nodeName).orElse(part.certificate()) + "_" + UUID.randomUUID();
        remote = new HttpsControlPlane(connection, part.component(), identity);
        return maker.apply(new Place(remote, executor, settings, Optional.of(connection)));
    }

    /** Idempotent. */
    @Override
    public void close() {
        CompletableFuture.runAsync(this::closeHere, ending -> new Thread(ending, part.component() + "-end").start())
                .join();
    }

    private void closeHere() {
        lifeLock.lock();
        try {
            if (work != null) {
                work.end().run();
            }
            if (remote != null) {
                remote.close();
            }
            work = Work.NONE;
            remote = null;
        } finally {
            executor.close();
            lifeLock.unlock();
        }
    }
}
