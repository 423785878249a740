package org.nakhoda.apiserver.extension.aggregation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.apiextensions.CustomResourceDefinitionKind;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.background.ChangeSignal;
import org.nakhoda.apiserver.bootstrap.InternalApi;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.discovery.RemoteGroupVersion;
import org.nakhoda.apiserver.extension.aggregation.LocalApiServicePlan.Change;
import org.nakhoda.db.identity.ReloadingKeyManager;
import org.nakhoda.db.store.ClusterStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Reconciles APIServices: registers the group versions that this server serves, and checks the availability of the others. Level-triggered:
 * any change of what it depends on, and every few seconds, makes it look at everything once more; changes that come while it looks are one
 * more look. Every master asks, for each tells its clients what there is; only the leading one writes.
 *
 * <pre>
 *   new --start--> watching --close--> closed
 * </pre>
 */
public final class ApiServiceController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServiceController.class);
    private static final List<String> PATH = List.of("apis", "apiregistration.k8s.io", "v1", "apiservices");

    private final Catalogue catalogue;
    private final ApiServiceCache services;
    private final ServiceEndpointResolver addresses;
    private final ExtensionServerConnections servers;
    private final AvailabilityCheck check;
    private final AggregatedApiRegistry remotes;
    private final LoopbackClient api;
    private final Executor executor;
    private final ScheduledExecutorService timer;
    private final BooleanSupplier leads;
    private final Clock clock;
    private final AvailabilityCheckSchedule schedule = new AvailabilityCheckSchedule();
    private final BackgroundLoop loop;
    private final ChangeSignal signal;

    /**
     * @param identity the front proxy's certificate, or null; see {@link #identity}
     * @param leads whether this process may write
     */
    public ApiServiceController(
            ClusterStore store,
            Catalogue catalogue,
            InternalApi api,
            ReloadingKeyManager identity,
            Executor executor,
            ScheduledExecutorService timer,
            BooleanSupplier leads,
            Clock clock) {
        this.catalogue = catalogue;
        this.services = new ApiServiceCache(store);
        this.addresses = new ServiceEndpointResolver(store);
        this.servers = new ExtensionServerConnections(addresses, identity, executor);
        this.check = new AvailabilityCheck(addresses, servers);
        this.remotes = new AggregatedApiRegistry(services);
        this.api = new LoopbackClient(api);
        this.executor = executor;
        this.timer = timer;
        this.leads = leads;
        this.clock = clock;
        this.loop = new BackgroundLoop("APIService reconciliation", executor, this::look);
        this.signal = new ChangeSignal(
                store,
                Stream.concat(
                                Stream.of(
                                        CustomResourceDefinitionKind.RESOURCE,
                                        ApiServiceCache.RESOURCE,
                                        ServiceEndpointResolver.SERVICES),
                                ServiceEndpointResolver.ENDPOINTS.stream())
                        .toList(),
                loop::wake);
    }

    /** Stands before the registry, and among the routes. */
    public AggregatedApiProxy proxy() {
        return new AggregatedApiProxy(services, servers);
    }

    public RemoteGroupVersion.Source versions() {
        return remotes;
    }

    /** See {@link org.nakhoda.apiserver.discovery.openapi.OpenApiEndpoints}. */
    public Map<String, String> openApi() {
        return remotes.openApi();
    }

    /** See {@link org.nakhoda.apiserver.discovery.openapi.OpenApiEndpoints}. */
    public List<JsonNode> swaggers() {
        return remotes.swaggers();
    }

    /** Keeps looking after all registrations. What is found out about other servers is written down only where this one leads. */
    public void start() {
        loop.tick(timer, AvailabilityCheckSchedule.WHILE_UNAVAILABLE);
        loop.wake();
    }

    /**
     * Registers what this server serves. Can be called again.
     *
     * @throws IllegalStateException if a registration could not be written
     */
    public void register() {
        register(true);
        if (!due(true).isEmpty()) {
            throw new IllegalStateException("failed to register some of this server's APIs; the log lists them");
        }
        loop.wake();
    }

    private void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("Server is stopping: {}", e.getMessage());
        }
    }

    private void look() {
        signal.arm();
        if (leads.getAsBoolean()) {
            register(false);
        }
        lookAtRemotes();
    }

    private void register(boolean starting) {
        for (Change change : due(starting)) {
            if (change instanceof Change.Create create) {
                api.create(PATH, create.object());
            } else if (change instanceof Change.Update update) {
                api.update(path(update.name()), update.object());
            } else if (change instanceof Change.Delete delete) {
                api.delete(path(delete.name()), delete.uid());
            }
        }
    }

    private List<Change> due(boolean starting) {
        return LocalApiServicePlan.due(BuiltinCatalogue.instance().all(), catalogue.all(), services.all(), starting);
    }

    private static List<String> path(String... below) {
        return Stream.concat(PATH.stream(), Stream.of(below)).toList();
    }

    private void lookAtRemotes() {
        List<ApiService> registered = services.remote();
        Set<String> names = registered.stream().map(ApiService::name).collect(Collectors.toSet());
        schedule.retain(names);
        remotes.retain(names);
        check.retain(names);
        servers.retain(names);
        for (ApiService service : registered) {
            List<Object> dependsOn = List.of(service.target(), addresses.state(service.target()));
            if (schedule.begin(service.name(), dependsOn, clock.instant())) {
                execute(() -> ask(service));
            }
        }
        for (ApiService service : services.all()) {
            if (service.target() == null) {
                judge(service, true, "Local", "Local APIServices are always available");
            }
        }
    }

    private void ask(ApiService service) {
        boolean available = false;
        try {
            AvailabilityCheck.Outcome outcome = check.of(service);
            available = outcome.available();
            if (outcome.description() != null) {
                remotes.learn(service.name(), outcome.description());
            }
            // somebody may have registered another server meanwhile: that one is asked next
            services.get(service.name())
                    .filter(latest -> service.target().equals(latest.target()))
                    .ifPresent(latest -> judge(latest, outcome.available(), outcome.reason(), outcome.message()));
        } catch (RuntimeException e) {
            if (!loop.closed()) {
                LOG.error("Failed to check the availability of APIService {}, retrying", service.name(), e);
            }
        } finally {
            schedule.ended(service.name(), available, clock.instant());
        }
        loop.wake();
    }

    private void judge(ApiService service, boolean available, String reason, String message) {
        if (!leads.getAsBoolean()) {
            return;
        }
        Instant now = clock.instant();
        service.judged(available, reason, message, now).ifPresent(judged -> {
            if (available != service.available()) {
                LOG.info(
                        "APIService {} is {}: {}: {}",
                        service.name(),
                        available ? "available" : "not available",
                        reason,
                        message);
            }
            api.update(path(service.name(), "status"), judged);
        });
    }

    /**
     * The front proxy's certificate and key in a folder of keys.
     *
     * @return null if there are none
     * @throws IOException if they cannot be read
     */
    public static ReloadingKeyManager identity(Path pki) throws IOException {
        return ExtensionServerConnections.frontProxyIdentity(pki);
    }

    @Override
    public void close() {
        loop.close();
        signal.close();
    }
}
