package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.RoutingResult;
import org.nakhoda.apiserver.routing.JaxRsRuntime;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;
import org.nakhoda.apiserver.transport.invm.InVmControlPlane;
import org.nakhoda.client.ClusterConnection;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.ClusterStoreFactory;
import org.nakhoda.db.postgres.DataSourcePostgres;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API server in its container. It starts beside the container's own start, so that neither waits for the other.
 *
 * <pre>
 *   starting --store open, routes deployed--> serving --leads and works, or follows--> ready --> stopped
 *     |  ^                                     |  ^
 *     v  |  again after a pause                v  |
 *    fault (503 for everything)               fault (503 for its readiness)
 * </pre>
 *
 * <p>A fault is tried again for as long as the process lives: a database that is not there yet is no reason to stay without
 * a master once it is.
 */
public final class ApiServerLifecycle implements HttpRequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServerLifecycle.class);

    private static final long FIRST_PAUSE_MILLIS = 500;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;
    private static final Duration ENDING = Duration.ofSeconds(15);

    private final ExecutorService executor = Executors.newCachedThreadPool(new Named("master"));
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, new Named("timer"));
    private final InVmControlPlane controlPlane =
            new InVmControlPlane(this::handle, this::leading, this::serving, executor);
    private volatile Settings settings;
    private volatile Optional<DataSourcePostgres> pool;
    private volatile LazyJaxRsRuntime jaxRs;
    private volatile ApiServer server;
    private volatile HttpFrontend entrance;
    private volatile boolean stopped;
    private volatile StartupFailure fault = StartupFailure.STARTING;

    /**
     * Begins to start; returns at once.
     *
     * @param pool the application server's data source, if the settings name one
     */
    public void start(Settings settings, Optional<DataSourcePostgres> pool, Supplier<JaxRsRuntime> jaxRs) {
        this.jaxRs = new LazyJaxRsRuntime(jaxRs);
        this.settings = settings;
        this.pool = pool;
        timer.setRemoveOnCancelPolicy(true);
        executor.execute(() -> listen(FIRST_PAUSE_MILLIS));
        executor.execute(this.jaxRs::preload);
        executor.execute(() -> attempt(FIRST_PAUSE_MILLIS));
    }

    /** The port is open before the store is, so that clients learn what the master waits for. */
    private void listen(long pauseMillis) {
        try {
            HttpFrontend opened = HttpFrontend.open(settings, this);
            entrance = opened;
            LOG.info("Listening on port {}", opened.netty().port());
            if (stopped) {
                opened.close();
            }
        } catch (IOException | GeneralSecurityException | RuntimeException | Error e) {
            again("Failed to open the API port", e, pauseMillis, this::listen);
        }
    }

    private void attempt(long pauseMillis) {
        try {
            open();
        } catch (RuntimeException | Error e) {
            if (!stopped) {
                fault = fault.then(e);
            }
            again("Failed to start the API server", e, pauseMillis, this::attempt);
        }
    }

    private void again(String what, Throwable why, long pauseMillis, LongConsumer step) {
        if (!stopped) {
            LOG.error("{}, retrying in {} ms: {}", what, pauseMillis, root(why), why);
            long next = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
            timer.schedule(() -> executor.execute(() -> step.accept(next)), pauseMillis, TimeUnit.MILLISECONDS);
        }
    }

    private static Throwable root(Throwable fault) {
        Throwable root = fault;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private void open() {
        long begin = System.nanoTime();
        ApiServer current = server;
        if (current == null) {
            current = ApiServer.open(
                    settings, indexer -> ClusterStoreFactory.open(settings, pool, indexer), jaxRs, timer, executor);
            for (ControlPlaneComponentType type : ControlPlaneComponentType.values()) {
                current.metrics().addComponent(type.component(), controlPlane.metrics(type.component()));
            }
            server = current;
        }
        if (stopped) {
            return;
        }
        current.bootstrap();
        current.recordLocalCertificates();
        LOG.info("API server is ready after {} ms", (System.nanoTime() - begin) / 1_000_000);
        announce();
    }

    private void announce() {
        if (serving() && entrance != null) {
            LOG.info(
                    "Kubernetes API on {} · export KUBECONFIG={}",
                    settings.apiServerForOthers(),
                    new DataDirectoryLayout(settings.dataDir()).adminKubeconfig());
        } else if (!stopped) {
            timer.schedule(this::announce, FIRST_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Answers a request; while there is no server yet, with 503. That it lives is said already then: one of several masters may
     * have to wait long for the others or for their state, and a restart would not help.
     */
    @Override
    public ApiResponse handle(ApiRequest request) {
        ApiServer current = server;
        if (current != null) {
            return current.handle(request);
        }
        StartupFailure why = fault;
        return why == StartupFailure.STARTING && request.path().equals(List.of("livez"))
                ? ApiResponse.text(200, "ok")
                : ApiResponse.of(why.refusal());
    }

    @Override
    public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
        ApiServer current = server;
        return current == null ? Optional.empty() : current.handleAtOnce(request);
    }

    @Override
    public RoutingResult handleOrQueue(ApiRequest request) {
        ApiServer current = server;
        return current == null ? new RoutingResult.Handled(handle(request)) : current.handleOrQueue(request);
    }

    @Override
    public int segments(List<String> path) {
        ApiServer current = server;
        return current == null ? 0 : current.segments(path);
    }

    @Override
    public Optional<ResourcePath> remoteResource(List<String> path) {
        ApiServer current = server;
        return current == null ? Optional.empty() : current.remoteResource(path);
    }

    /** Empty until the API's port is open. */
    public Optional<HttpFrontend> entrance() {
        return Optional.ofNullable(entrance);
    }

    /** How the scheduler and the controllers in this process reach the cluster. */
    public ClusterConnection controlPlane() {
        return controlPlane;
    }

    private boolean leading() {
        ApiServer current = server;
        return current != null && current.leading();
    }

    private boolean serving() {
        ApiServer current = server;
        return current != null && current.serving();
    }

    /** Where frames are written to clients of the application server's port. */
    public Executor framesExecutor() {
        return executor;
    }

    /** Null until the store is open. */
    public ApiServer server() {
        return server;
    }

    /** Closes the server. Idempotent. */
    public void stop() {
        stopped = true;
        controlPlane.close();
        ApiServer current = server;
        server = null;
        fault = StartupFailure.STOPPED;
        HttpFrontend open = entrance;
        entrance = null;
        // writes that are under way still get their answers
        ShutdownSequence.all(current, open);
        timer.shutdownNow();
        executor.shutdownNow();
        try {
            if (!executor.awaitTermination(ENDING.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("Some threads of the master did not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // of a start that was under way
        ShutdownSequence.all(server, jaxRs);
        server = null;
    }

    /** Daemon threads with telling names. */
    private static final class Named implements ThreadFactory {
        private final String prefix;
        private final AtomicInteger number = new AtomicInteger();

        Named(String prefix) {
            this.prefix = prefix;
        }

        @Override
        public Thread newThread(Runnable task) {
            Thread thread = new Thread(task, prefix + "-" + number.incrementAndGet());
            thread.setDaemon(true);
            // it would inherit that of the event loop or the writer that has handed it a task
            thread.setPriority(Thread.NORM_PRIORITY);
            thread.setContextClassLoader(ApiServerLifecycle.class.getClassLoader());
            return thread;
        }
    }
}
