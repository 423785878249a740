package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.cel.CrdCelEnvironment;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.WriteHook;
import org.nakhoda.apiserver.admission.policy.PolicyStatusUpdater;
import org.nakhoda.apiserver.admission.quota.ResourceQuotaAdmission;
import org.nakhoda.apiserver.bootstrap.BootstrapTokenCleaner;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.bootstrap.KubernetesEndpointsReconciler;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.console.Console;
import org.nakhoda.apiserver.console.view.ViewEndpoints;
import org.nakhoda.apiserver.discovery.DiscoveryEndpoints;
import org.nakhoda.apiserver.discovery.RootPaths;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.discovery.VersionEndpoint;
import org.nakhoda.apiserver.discovery.openapi.OpenApiEndpoints;
import org.nakhoda.apiserver.extension.aggregation.AggregatedApiProxy;
import org.nakhoda.apiserver.extension.aggregation.ApiServiceController;
import org.nakhoda.apiserver.extension.client.ExtensionClient;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints;
import org.nakhoda.apiserver.extension.customresource.ConversionWebhooks;
import org.nakhoda.apiserver.extension.customresource.CrdNameConflictController;
import org.nakhoda.apiserver.extension.customresource.LiveCatalogue;
import org.nakhoda.apiserver.ha.forwarding.ForwardedRequestExecutor;
import org.nakhoda.apiserver.ha.forwarding.LeaderForwarder;
import org.nakhoda.apiserver.ha.masters.MasterEventRecorder;
import org.nakhoda.apiserver.ha.masters.MasterJoinHandler;
import org.nakhoda.apiserver.monitoring.health.HealthCheck;
import org.nakhoda.apiserver.monitoring.health.HealthEndpoints;
import org.nakhoda.apiserver.monitoring.metrics.AdmissionMetrics;
import org.nakhoda.apiserver.monitoring.metrics.MasterMetrics;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.monitoring.metrics.RequestMetrics;
import org.nakhoda.apiserver.monitoring.metrics.RequestMetricsObserver;
import org.nakhoda.apiserver.monitoring.metrics.StoreMetrics;
import org.nakhoda.apiserver.monitoring.resourcemetrics.ResourceMetricsScraper;
import org.nakhoda.apiserver.proxy.AgentDialer;
import org.nakhoda.apiserver.proxy.AgentReportReader;
import org.nakhoda.apiserver.proxy.ProxySubresourceHandler;
import org.nakhoda.apiserver.proxy.StreamingHttpProxy;
import org.nakhoda.apiserver.registry.ConnectAdmission;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.registry.allocation.IpAddressController;
import org.nakhoda.apiserver.registry.allocation.ServiceAllocators;
import org.nakhoda.apiserver.registry.backup.BackupEndpoint;
import org.nakhoda.apiserver.registry.history.HistoricalReads;
import org.nakhoda.apiserver.registry.history.HistoryEndpoints;
import org.nakhoda.apiserver.registry.watch.WatchHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestPipeline;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.Route;
import org.nakhoda.apiserver.request.SessionStreamTracker;
import org.nakhoda.apiserver.request.flowcontrol.PriorityAndFairness;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.apiserver.request.representation.Representation;
import org.nakhoda.apiserver.security.audit.AuditLog;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.security.authn.VerificationKeys;
import org.nakhoda.apiserver.security.authz.AccessReviewHandler;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.AuthorizerChain;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.apiserver.security.authz.node.NodeAuthorizer;
import org.nakhoda.apiserver.security.revocation.CertificateRecords;
import org.nakhoda.apiserver.security.revocation.InventoryCleanup;
import org.nakhoda.apiserver.security.revocation.LocalCertificates;
import org.nakhoda.apiserver.security.revocation.RevocationCheck;
import org.nakhoda.apiserver.security.revocation.RevocationHook;
import org.nakhoda.apiserver.security.revocation.SigningHook;
import org.nakhoda.apiserver.security.serviceaccount.IssuerDiscovery;
import org.nakhoda.apiserver.security.serviceaccount.LegacyTokenTracker;
import org.nakhoda.apiserver.security.serviceaccount.TokenRequestHandler;
import org.nakhoda.apiserver.security.serviceaccount.TokenSigner;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;
import org.nakhoda.apiserver.transport.websocket.WebSocketResponses;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.ClusterStores;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.ObjectIndexer;

/**
 * The API server without its container: the store and the pipeline over it, put together. Start order: store, pipeline, and
 * what the leading master does where this one leads; it stops in reverse.
 */
public final class ApiServer implements HttpRequestHandler, AutoCloseable {
    /** The API's port has 128 workers: what is left of them serves requests that need no seat. */
    private static final PriorityAndFairness.Limits REQUESTS_IN_FLIGHT =
            new PriorityAndFairness.Limits(64, 56, Duration.ofSeconds(5));

    private final ClusterStore store;
    private final AuditLog audit;
    private final RbacAuthorizer rbac;
    private final NodeAuthorizer nodes;
    private final List<AdmissionPlugin> admission;
    private final AggregatedApiProxy requests;
    private final RequestPipeline pipeline;
    private final Console console;
    private final RevocationCheck revocations;
    private final SessionStreamTracker openAnswers;
    private final LocalCertificates localCertificates;
    private final ServiceAllocators allocators;
    private final IpAddressController addresses;
    private final PolicyStatusUpdater policyStatuses;
    private final PriorityAndFairness flowControl;
    private final ScheduledExecutorService timer;
    private final ApiServiceController aggregation;
    private final CrdNameConflictController nameConflicts;
    private final LeaderTasks duties;
    private final ReadinessCheck readiness;
    private final MetricsEndpoint metrics = new MetricsEndpoint();

    private ApiServer(
            Settings settings,
            ClusterStore store,
            LiveCatalogue catalogue,
            AuditLog audit,
            ScheduledExecutorService timer,
            ExecutorService executor)
            throws IOException {
        this.store = store;
        this.audit = audit;
        audit.measure(metrics.registry());
        metrics.beforehand(new StoreMetrics(metrics.registry(), store)::refresh);
        MasterMetrics masterMetrics = new MasterMetrics(metrics.registry(), store);
        metrics.beforehand(masterMetrics::refresh);
        Clock clock = Clock.systemUTC();
        Path pki = settings.dataDir().resolve("pki");
        String issuer = "https://kubernetes.default.svc." + settings.clusterDomain();
        VerificationKeys keys = VerificationKeys.load(pki.resolve("sa.pub"));
        LoopbackClient self = new LoopbackClient(this::handle);
        LegacyTokenTracker secretTokens = new LegacyTokenTracker(store, self, clock, executor);
        ServiceAccountTokenAuthenticator tokens =
                new ServiceAccountTokenAuthenticator(store, keys, issuer, List.of(issuer), clock, secretTokens::shown);
        CertificateRecords certificates =
                new CertificateRecords(store, this::handle, DefaultObjectsInitializer.API_SERVER);
        InventoryCleanup inventory = new InventoryCleanup(certificates, clock, executor, timer);
        this.localCertificates = new LocalCertificates(certificates, pki, settings.nodeName(), clock, executor);
        AuthenticationModule callers = new AuthenticationModule(settings, store, certificates, tokens, clock, executor);
        this.revocations = callers.revocations();
        this.openAnswers = new SessionStreamTracker(executor, timer);
        this.rbac = new RbacAuthorizer(store);
        this.nodes = new NodeAuthorizer(store, DefaultObjectsInitializer.nodeRules());
        Authorizer authorizer = new AuthorizerChain(List.of(nodes, rbac));
        // a node may read what its pods need now, not what was there before they came
        Authorizer historyAuthorizer = new AuthorizerChain(List.of(rbac));
        AgentDialer dialer = AgentDialer.load(pki, executor);
        ProxySubresourceHandler proxied = new ProxySubresourceHandler(
                store, dialer, new StreamingHttpProxy(executor), IpAddress.parse(settings.nodeAddress()));
        TokenSigner signer = TokenSigner.load(issuer, pki.resolve("sa.key"));
        this.allocators = new ServiceAllocators(store, settings, new SecureRandom());
        this.admission = AdmissionPlugins.of(
                settings,
                store,
                catalogue,
                authorizer,
                rbac,
                new AdmissionMetrics(metrics.registry()),
                clock,
                executor);

        ResourceMetricsScraper usage =
                new ResourceMetricsScraper(store, new AgentReportReader(store, dialer)::read, clock, executor, timer);
        Registry registry = new Registry(
                store,
                catalogue,
                admission,
                hooks(store, catalogue, certificates, inventory, clock),
                new SubresourceHandlers(catalogue)
                        .reviews(new AccessReviewHandler(authorizer, rbac), tokens, callers.idTokens(), List.of(issuer))
                        .tokens(new TokenRequestHandler(store, signer, authorizer, clock), admission)
                        .masters(
                                store,
                                new MasterJoinHandler(
                                        store,
                                        settings,
                                        VersionInfo.ofThisBuild().program()),
                                certificates::revokeMaster)
                        .nodes(store, dialer, proxied, new ConnectAdmission(admission, authorizer))
                        .usage(store, usage)
                        .scheduling(store)
                        .all(),
                new WatchHandler(store, timer),
                new HistoricalReads(store, historyAuthorizer, clock),
                authorizer,
                clock);
        this.flowControl = new PriorityAndFairness(store, REQUESTS_IN_FLIGHT, executor, metrics.registry(), clock);
        this.aggregation = new ApiServiceController(
                store,
                catalogue,
                this::handle,
                ApiServiceController.identity(pki),
                executor,
                timer,
                () -> store.epoch().isPresent(),
                clock);
        this.requests = aggregation.requests(new WebSocketResponses(registry));
        this.readiness = new ReadinessCheck(store, this::leading);
        LeaderForwarder forwarding = new LeaderForwarder(
                store, callers.masters(), requests::remote, Representation::refusal, masterMetrics::forwarded);
        this.pipeline = new RequestPipeline(
                callers.authentication(),
                authorizer,
                audit,
                forwarding,
                flowControl,
                new RequestMetricsObserver(new RequestMetrics(metrics.registry()), catalogue),
                routes(
                        settings,
                        catalogue,
                        requests,
                        List.of(
                                new IssuerDiscovery(issuer, keys),
                                new HistoryEndpoints(store, catalogue, historyAuthorizer),
                                new ViewEndpoints(
                                        store,
                                        catalogue,
                                        callers.authentication(),
                                        authorizer,
                                        this::handle,
                                        clock,
                                        timer,
                                        executor,
                                        forwarding,
                                        usage,
                                        settings))),
                requests,
                Representation::refusal);
        this.console = callers.console(
                new Console.Server(pipeline, this::passedOn, store, authorizer, audit, clock, executor, timer));
        this.policyStatuses = new PolicyStatusUpdater(store, catalogue, self, executor);
        this.nameConflicts = new CrdNameConflictController(store, catalogue, self, executor);
        this.timer = timer;
        this.addresses = allocators.objects(self, clock, executor, timer);
        DefaultObjectsInitializer bootstrap =
                new DefaultObjectsInitializer(pipeline::handle, store, catalogue, settings);
        LeaderWarmUp warmUp = new LeaderWarmUp(pipeline::handle, bootstrap);
        store.masters()
                .ifPresent(masters ->
                        masters.perform(new ForwardedRequestExecutor(pipeline, revocations::isRevoked, warmUp)));
        KubernetesEndpointsReconciler endpoints =
                new KubernetesEndpointsReconciler(store, self, settings, executor, timer);
        BootstrapTokenCleaner expired = new BootstrapTokenCleaner(store, self, clock, executor, timer);
        MasterEventRecorder events = new MasterEventRecorder(store, self, clock, executor, timer);
        events.listen();
        this.duties = new LeaderTasks(
                store::epoch,
                List.of(
                        LeaderTask.of("default objects", bootstrap::run),
                        LeaderTask.of("the API's endpoints", endpoints::begin, endpoints::end),
                        LeaderTask.of("registrations of APIs", aggregation::register),
                        LeaderTask.of("names of definitions", nameConflicts::start),
                        LeaderTask.of("addresses of services", addresses::start),
                        LeaderTask.of("statuses of policies", policyStatuses::start),
                        LeaderTask.of("flow control", () -> flowControl.keepObjects(self, clock, timer)),
                        LeaderTask.of("tokens in secrets", secretTokens::begin),
                        LeaderTask.of("expired tokens", expired::begin, expired::end),
                        LeaderTask.of("certificate inventory", inventory::begin, inventory::end),
                        LeaderTask.of("ended sessions", console::beginSweeping, console::endSweeping),
                        LeaderTask.of("usage of nodes and pods", usage::begin, usage::end),
                        LeaderTask.of("events of masters", events::begin)),
                executor);
    }

    /**
     * Opens the store and builds the pipeline. Requests can be handled from then on; {@link #bootstrap} is to follow.
     *
     * @param timer for short tasks that are due at a time
     * @param executor for tasks that may wait
     */
    public static ApiServer open(Settings settings, ScheduledExecutorService timer, ExecutorService executor) {
        return open(settings, indexer -> ClusterStores.open(settings, Optional.empty(), indexer), timer, executor);
    }

    /** @param opener opens the store; it is closed with the server */
    public static ApiServer open(
            Settings settings,
            Function<ObjectIndexer, ClusterStore> opener,
            ScheduledExecutorService timer,
            ExecutorService executor) {
        ExtensionClient.allowNames();
        // before the store, so that a fault in its files is told at once
        AuditLog audit = AuditLog.of(settings.audit(), executor, Clock.systemUTC());
        LiveCatalogue catalogue = new LiveCatalogue(BuiltinCatalogue.instance(), new CrdCelEnvironment());
        ClusterStore store = opener.apply(new CanonicalEncoder(catalogue));
        ExtensionClient converters = new ExtensionClient(executor, ExtensionClient.CONNECT_TIMEOUT);
        catalogue.watch(store, new ConversionWebhooks(converters, new ServiceEndpoints(store)));
        try {
            ApiServer server = new ApiServer(settings, store, catalogue, audit, timer, executor);
            server.readiness.start();
            return server;
        } catch (IOException e) {
            store.close();
            throw new UncheckedIOException("the cluster's keys in " + settings.dataDir() + " cannot be used", e);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Quotas are looked at last of all that may refuse, and before anything is given out that would have to be taken back. */
    private List<WriteHook> hooks(
            ClusterStore store,
            Catalogue catalogue,
            CertificateRecords certificates,
            InventoryCleanup inventory,
            Clock clock) {
        List<WriteHook> hooks = new ArrayList<>(allocators.hooks());
        hooks.add(0, new ResourceQuotaAdmission(store, catalogue, clock));
        hooks.add(new RevocationHook(certificates, clock));
        hooks.add(new SigningHook(certificates, inventory::recorded, clock));
        return hooks;
    }

    /** The admission plugins that are on, by Kubernetes' names. */
    public List<String> admissionPlugins() {
        return Stream.concat(admission.stream().map(AdmissionPlugin::name), Stream.of(ResourceQuotaAdmission.NAME))
                .toList();
    }

    private List<Route> routes(Settings settings, Catalogue catalogue, Route remote, List<Route> further) {
        VersionInfo version = VersionInfo.ofThisBuild();
        DiscoveryEndpoints discovery = new DiscoveryEndpoints(
                catalogue, aggregation.versions(), settings.nodeAddress() + ":" + settings.apiPort());
        HealthEndpoints health = new HealthEndpoints(List.of(HealthCheck.ping()), readiness.checks());
        List<Route> routes = new ArrayList<>(List.of(
                remote,
                discovery,
                new OpenApiEndpoints(catalogue, aggregation::openApi, aggregation::swaggers, version),
                new VersionEndpoint(version),
                health,
                metrics,
                flowControl.dumps(),
                new BackupEndpoint(store, version.gitVersion())));
        routes.addAll(further);
        routes.add(new RootPaths(routes, () -> console.paths()));
        return routes;
    }

    /**
     * Does what the leading master has to do, from now on whenever this one leads. Where it follows there is nothing to wait for.
     *
     * @throws IllegalStateException if it leads and something could not be done, such as a default object that could not be made
     */
    public void bootstrap() {
        duties.start(timer);
        aggregation.start();
    }

    /** Keeps the client certificates in this master's pki directory in the inventory from now on. Idempotent. */
    public void recordLocalCertificates() {
        localCertificates.start(timer);
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        ApiResponse response = console.handle(request);
        X509Certificate certificate = request.credentials().clientCertificate();
        return certificate == null
                ? response
                : openAnswers.whileItHolds(() -> !revocations.isRevoked(certificate), response);
    }

    @Override
    public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
        return Console.concerns(request) ? Optional.empty() : pipeline.handleAtOnce(request);
    }

    @Override
    public int segments(List<String> path) {
        return console.segments(path);
    }

    private int passedOn(List<String> path) {
        return ResourcePath.parse(path)
                .filter(parsed -> parsed.isProxy() || requests.remote(parsed))
                .map(ResourcePath::length)
                .orElse(0);
    }

    public ClusterStore store() {
        return store;
    }

    /** Whether the components of this process may work: this master leads, and the default objects are there. */
    public boolean leading() {
        return duties.working();
    }

    /** Whether they may look: this master leads and works, or it follows and is up to date. */
    public boolean serving() {
        return duties.working() || readiness.follows();
    }

    @Override
    public void close() {
        ShutdownSequence.all(
                readiness,
                duties,
                console,
                openAnswers,
                localCertificates,
                nameConflicts,
                aggregation,
                metrics,
                flowControl,
                addresses,
                policyStatuses,
                allocators,
                nodes,
                rbac,
                store,
                audit);
    }
}
