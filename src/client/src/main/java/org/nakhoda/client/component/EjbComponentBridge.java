package org.nakhoda.client.component;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.client.connect.ComponentKubeconfigResolver;
import org.nakhoda.client.connect.HttpsControlPlane;
import org.nakhoda.config.resolver.SettingsWithoutCommandLine;
import org.nakhoda.config.settings.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects an EJB to the scheduler or controller manager behind it: creates the component, runs the tasks of the bean's timers on it,
 * and closes it.
 *
 * <pre>
 * WAITING --the settings are resolved--> CREATED (without a component if the settings disable it) --close--> CLOSED
 * </pre>
 *
 * <p>Everything runs on a private pool of threads from the server's factory. The server's executor is shared with other applications
 * and may have only four threads, and what libraries leave in a thread that outlives the application keeps all its classes in memory.
 */
public final class EjbComponentBridge<C extends LeaderElectedComponent> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EjbComponentBridge.class);

    private final ReentrantLock lifecycleLock = new ReentrantLock();
    private final ControlPlaneComponentType kind;
    private final Optional<ComponentHost> host;
    private final Function<ComponentContext, Optional<C>> factory;
    private final ManagedThreadPool executor;

    /** Written under the lock, and read without it so that timers do not wait for each other. */
    private volatile Optional<C> component = Optional.empty();

    @GuardedBy("lifecycleLock")
    private boolean waiting = true;

    @GuardedBy("lifecycleLock")
    private HttpsControlPlane remote;

    /**
     * @param host empty if the EJB module is deployed outside the WAR
     * @param factory returns empty if the component is disabled
     * @throws IllegalStateException if there is no host and no connection to an API server is configured
     */
    public EjbComponentBridge(
            ControlPlaneComponentType kind,
            Optional<ComponentHost> host,
            ThreadFactory threads,
            Function<ComponentContext, Optional<C>> factory) {
        this.kind = kind;
        this.host = host;
        this.factory = factory;
        this.executor = new ManagedThreadPool(kind.component(), threads);
        if (host.isPresent()) {
            host.get().beforeStop(this::close);
        } else {
            component = createRemoteLocked(
                    ComponentKubeconfigResolver.find(kind.certificate(), System.getProperties(), System.getenv()),
                    SettingsWithoutCommandLine.load(System.getProperties()));
            waiting = false;
        }
    }

    /** Creates the component once the settings are resolved, and lets it follow this process's leadership. Returns at once. */
    public void followLeadership() {
        execute(() -> {
            // the previous call may still be creating the component
            if (lifecycleLock.tryLock()) {
                try {
                    Optional<Settings> settings = waiting ? host.orElseThrow().settings() : Optional.empty();
                    if (settings.isPresent()) {
                        createLocked(settings.get());
                    }
                    component.ifPresent(LeaderElectedComponent::followLeadership);
                } finally {
                    lifecycleLock.unlock();
                }
            }
        });
    }

    /** Runs a timer's task on the component, if there is one. Returns at once. */
    public void submit(Consumer<C> task) {
        component.ifPresent(current -> execute(() -> task.accept(current)));
    }

    /** Ticks the emulator at the start of every second until this is closed. Returns at once. */
    public void emulateTimers(TimerEmulator timers) {
        executor.execute(() -> {
            try {
                while (!executor.awaitTermination(untilNextSecond())) {
                    timers.tick(Instant.now());
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static Duration untilNextSecond() {
        return Duration.ofSeconds(1).minusNanos(Instant.now().getNano());
    }

    private void execute(Runnable task) {
        try {
            executor.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.error("A periodic task of {} failed", kind.component(), e);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("Skipping a periodic task of {}: its thread pool is closed or full", kind.component());
        }
    }

    @GuardedBy("lifecycleLock")
    private void createLocked(Settings settings) {
        if (settings.hosted().partsOnly()) {
            Optional<ClientConfiguration> connection = kind.connection(settings);
            if (connection.isPresent()) {
                component = createRemoteLocked(connection.get(), Optional.of(settings));
            }
        } else {
            component = factory.apply(new ComponentContext(
                    host.orElseThrow().controlPlane(), executor, Optional.of(settings), Optional.empty()));
        }
        waiting = false;
    }

    @GuardedBy("lifecycleLock")
    private Optional<C> createRemoteLocked(ClientConfiguration connection, Optional<Settings> settings) {
        // not the process id, which is the same in all containers
        String identity = settings.map(Settings::nodeName).orElse(kind.certificate()) + "_" + UUID.randomUUID();
        remote = new HttpsControlPlane(connection, kind.component(), identity);
        return factory.apply(new ComponentContext(remote, executor, settings, Optional.of(connection)));
    }

    /** Idempotent. Uses a new thread, so that libraries leave nothing in the server's. */
    @Override
    public void close() {
        CompletableFuture.runAsync(this::shutDown, task -> new Thread(task, kind.component() + "-end").start())
                .join();
    }

    private void shutDown() {
        lifecycleLock.lock();
        try {
            waiting = false;
            Optional<C> closing = component;
            component = Optional.empty();
            closing.ifPresent(LeaderElectedComponent::close);
            if (remote != null) {
                remote.close();
            }
            remote = null;
        } finally {
            executor.close();
            lifecycleLock.unlock();
        }
    }
}
