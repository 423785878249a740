package org.nakhoda.apiserver.server.hosting;

import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nakhoda.apiserver.extension.client.ExtensionClient;
import org.nakhoda.apiserver.jaxrs.JerseyRuntime;
import org.nakhoda.apiserver.routing.JaxRsRuntime;
import org.nakhoda.apiserver.server.ApiServerLifecycle;
import org.nakhoda.apiserver.server.ShutdownSequence;
import org.nakhoda.client.ClusterConnection;
import org.nakhoda.client.component.ComponentHost;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.config.resolver.HostDefaults;
import org.nakhoda.config.resolver.SettingsResolver;
import org.nakhoda.config.resolver.SettingsWithoutCommandLine;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.ClusterStoreFactory;
import org.nakhoda.db.postgres.DataSourcePostgres;
import org.nakhoda.host.UserErrorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifecycle of the WAR, from deployment to undeployment. By its settings it is the launcher's master, a master on its own, or the
 * scheduler and the controllers of masters elsewhere. What time will not heal fails the deployment; a database that is away is waited for.
 *
 * <p>The server's threads do as little as can be: they outlive the application, with all that libraries leave in them.
 */
public final class WarLifecycle implements ComponentHost {
    private static final Logger LOG = LoggerFactory.getLogger(WarLifecycle.class);

    private final ApiServerLifecycle master = new ApiServerLifecycle();
    private final Queue<Runnable> endings = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private volatile HostedDataDirectory folder;
    private volatile Settings settings;

    /**
     * On the thread that deploys, which sees the server's names. Returns before the master is ready.
     * @param jersey makes files of {@link IsolatedJersey#FOLDER}
     *
     * @throws DeploymentFailedException with what is wrong; {@link #stop} has to follow
     */
    public void start(Properties system, Map<String, String> environment, Supplier<List<URL>> jersey) {
        ExtensionClient.allowNames();
        try {
            if (SettingsWithoutCommandLine.launched(
                    system)) { // the launcher's server has Jersey among its archived classes
                begin(SettingsWithoutCommandLine.load(system).orElseThrow(), Optional.empty(), JerseyRuntime::new);
                return;
            }
            SettingsResolver resolver = new SettingsResolver(environment, HostDefaults.current());
            Stream.concat(resolver.unknownVariables().stream(), SettingsWithoutCommandLine.unknown(system).stream())
                    .forEach(name -> LOG.warn("Ignoring the unknown setting {}", name));
            Settings asked = SettingsWithoutCommandLine.resolve(system, resolver);
            aside(() -> SchedulerConfiguration.of(asked));
            if (asked.hosted().partsOnly()) {
                settings = aside(() -> withParts(asked));
                return;
            }
            Optional<DataSourcePostgres> pool = ClusterStoreFactory.pool(asked);
            folder = aside(() -> prepare(asked, pool));
            // a cluster that was joined may have named another
            begin(
                    folder.settings(),
                    ClusterStoreFactory.pool(folder.settings()),
                    () -> IsolatedJersey.runtime(jersey.get()));
        } catch (InvalidSettingsException e) {
            throw refusal(e);
        } catch (CompletionException e) {
            throw refusal(e.getCause());
        }
    }

    private static Settings withParts(Settings asked) {
        for (ControlPlaneComponentType part : ControlPlaneComponentType.values()) {
            if (part.connection(asked).isPresent()) {
                LOG.info("Running only {} in this server, for remote masters", part.component());
            }
        }
        return asked;
    }

    private static HostedDataDirectory prepare(Settings asked, Optional<DataSourcePostgres> pool) throws Exception {
        Optional<String> fault = pool.flatMap(ClusterStoreFactory::fault);
        if (fault.isPresent()) {
            throw new UserErrorException(fault.get());
        }
        return HostedDataDirectory.open(asked);
    }

    private void begin(Settings agreed, Optional<DataSourcePostgres> pool, Supplier<JaxRsRuntime> jaxRs) {
        master.start(agreed, pool, jaxRs);
        settings = agreed;
    }

    private static DeploymentFailedException refusal(Throwable fault) {
        if (fault instanceof InvalidSettingsException invalid) {
            return new DeploymentFailedException(String.join(". Also: ", invalid.faults()));
        }
        if (fault instanceof UserErrorException) {
            return new DeploymentFailedException(fault.getMessage());
        }
        LOG.warn("Failed to prepare the data directory", fault);
        return new DeploymentFailedException(fault.toString());
    }

    private static <T> T aside(Callable<T> work) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return work.call();
                            } catch (Exception e) {
                                throw new CompletionException(e);
                            }
                        },
                        task -> new Thread(task, "master-deployment").start())
                .join();
    }

    public ApiServerLifecycle master() {
        return master;
    }

    @Override
    public Optional<Settings> settings() {
        return Optional.ofNullable(settings);
    }

    @Override
    public ClusterConnection controlPlane() {
        return master.controlPlane();
    }

    @Override
    public void beforeStop(Runnable ending) {
        endings.add(ending);
    }

    /**
     * Idempotent.
     *
     * @param last is run when all has stopped
     */
    public void stop(Runnable last) {
        if (stopped.compareAndSet(false, true)) {
            settings = null;
            aside(() -> {
                endings.forEach(ending -> ShutdownSequence.all(ending::run));
                ShutdownSequence.all(master::stop, folder, last::run);
                return null;
            });
        }
    }
}
