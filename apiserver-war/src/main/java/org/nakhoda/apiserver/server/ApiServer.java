package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.cel.CrdCelEnvironment;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.quota.ResourceQuotaAdmission;
import org.nakhoda.apiserver.extension.client.ExtensionClient;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints;
import org.nakhoda.apiserver.extension.customresource.ConversionWebhookClient;
import org.nakhoda.apiserver.extension.customresource.LiveCatalogue;
import org.nakhoda.apiserver.monitoring.metrics.CertificateMetrics;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.RoutingResult;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.JaxRsRuntime;
import org.nakhoda.apiserver.routing.ResourceServices;
import org.nakhoda.apiserver.security.audit.AuditSubsystem;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.ObjectIndexer;

/** The API server without its container: the store, and the subsystems built on it. It stops them in reverse order. */
public final class ApiServer implements HttpRequestHandler, AutoCloseable {
    private final DeferredRouter router = new DeferredRouter();
    private final AuditSubsystem audit;
    private final ServerContext context;
    private final MonitoringModule monitoring;
    private final SecurityModule security;
    private final RegistryModule registry;
    private final RoutingModule routing;
    private final LeaderTasksModule leader;

    private ApiServer(
            Settings settings,
            ClusterStore store,
            LiveCatalogue catalogue,
            AuditSubsystem audit,
            ScheduledExecutorService timer,
            ExecutorService executor)
            throws IOException {
        this.audit = audit;
        this.monitoring = new MonitoringModule(store, audit, this::leading);
        this.context = new ServerContext(
                settings,
                store,
                catalogue,
                router,
                monitoring.metrics.registry(),
                monitoring.metrics.kubernetesMetrics(),
                Clock.systemUTC(),
                timer,
                executor);
        CertificateMetrics.register(context.metrics(), context.pki());
        this.security = new SecurityModule(context);
        this.registry = new RegistryModule(context, security);
        this.routing = new RoutingModule(context, security, registry, monitoring, audit);
        this.leader = new LeaderTasksModule(context, security, registry, routing);
    }

    /**
     * Opens the store and deploys the JAX-RS application. Requests can be handled from then on; {@link #bootstrap} is to follow.
     *
     * @param opener opens the store, which is closed with the server
     * @param jaxRs is closed by the caller, after the server
     * @param timer for short scheduled tasks
     * @param executor for tasks that may block
     */
    public static ApiServer open(
            Settings settings,
            Function<ObjectIndexer, ClusterStore> opener,
            JaxRsRuntime jaxRs,
            ScheduledExecutorService timer,
            ExecutorService executor) {
        ExtensionClient.allowNames();
        // before the store, so that an error in its files is reported at once
        AuditSubsystem audit = AuditSubsystem.of(settings.audit(), executor, Clock.systemUTC());
        LiveCatalogue catalogue = new LiveCatalogue(BuiltinCatalogue.instance(), new CrdCelEnvironment());
        ClusterStore store = opener.apply(new CanonicalEncoder(catalogue));
        ExtensionClient converters = new ExtensionClient(executor, ExtensionClient.CONNECT_TIMEOUT);
        catalogue.watch(store, new ConversionWebhookClient(converters, new ServiceEndpoints(store)));
        try {
            ApiServer server = new ApiServer(settings, store, catalogue, audit, timer, executor);
            server.router.connect(jaxRs.deploy(server.endpoints(), server.filterServices()));
            store.masters().ifPresent(masters -> masters.perform(server.leader.forwardedRequests));
            server.monitoring.readiness.start();
            server.security.watchConfigFiles(timer);
            return server;
        } catch (IOException e) {
            store.close();
            throw new UncheckedIOException("cannot use the cluster's keys in " + settings.dataDir(), e);
        } catch (RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    public ResourceServices endpoints() {
        return routing.endpoints;
    }

    public FilterServices filterServices() {
        return routing.filterServices;
    }

    public MetricsEndpoint metrics() {
        return monitoring.metrics;
    }

    public ApiRouter router() {
        return router;
    }

    /** The enabled admission plugins, by Kubernetes' names. */
    public List<String> admissionPlugins() {
        return Stream.concat(
                        registry.admission.stream().map(AdmissionPlugin::name), Stream.of(ResourceQuotaAdmission.NAME))
                .filter(name -> !context.settings().access().disabledPlugins().contains(name))
                .toList();
    }

    /**
     * Runs the leader tasks, from now on whenever this master leads. On a follower it returns at once.
     *
     * @throws IllegalStateException if this master leads and a task failed, such as the creation of a default object
     */
    public void bootstrap() {
        leader.tasks.start(context.timer());
        routing.aggregation.start();
    }

    /** Keeps the client certificates in this master's pki directory in the inventory from now on. Idempotent. */
    public void recordLocalCertificates() {
        security.localCertificates.start(context.timer());
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        return router.handle(request);
    }

    @Override
    public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
        return router.handleAtOnce(request);
    }

    @Override
    public RoutingResult handleOrQueue(ApiRequest request) {
        return router.handleOrQueue(request);
    }

    @Override
    public int segments(List<String> path) {
        return routing.remotePaths.segments(path);
    }

    @Override
    public Optional<ResourcePath> remoteResource(List<String> path) {
        return routing.remotePaths.resource(path);
    }

    public ClusterStore store() {
        return context.store();
    }

    /** Whether the components in this process may write: this master leads, and the default objects exist. */
    public boolean leading() {
        return leader.tasks.working();
    }

    /** Whether they may read: this master leads, or it follows and is up to date. */
    public boolean serving() {
        return leading() || monitoring.readiness.follows();
    }

    @Override
    public void close() {
        ShutdownSequence.all(
                monitoring.readiness, leader, routing, registry, security, monitoring.metrics, context.store(), audit);
    }
}
