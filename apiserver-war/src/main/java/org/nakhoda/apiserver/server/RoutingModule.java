package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.apiserver.console.ConsoleBackend;
import org.nakhoda.apiserver.console.view.ViewEndpoints;
import org.nakhoda.apiserver.discovery.DiscoveryEndpoints;
import org.nakhoda.apiserver.discovery.VersionEndpoint;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.discovery.openapi.OpenApiEndpoints;
import org.nakhoda.apiserver.extension.aggregation.AggregatedApiProxy;
import org.nakhoda.apiserver.extension.aggregation.ApiServiceController;
import org.nakhoda.apiserver.ha.forwarding.LeaderForwarder;
import org.nakhoda.apiserver.monitoring.health.HealthCheck;
import org.nakhoda.apiserver.monitoring.health.HealthEndpoints;
import org.nakhoda.apiserver.monitoring.metrics.ComponentPagesEndpoint;
import org.nakhoda.apiserver.monitoring.metrics.RequestMetrics;
import org.nakhoda.apiserver.monitoring.metrics.RequestMetricsObserver;
import org.nakhoda.apiserver.registry.backup.BackupEndpoint;
import org.nakhoda.apiserver.registry.history.HistoryEndpoints;
import org.nakhoda.apiserver.request.flowcontrol.PriorityAndFairness;
import org.nakhoda.apiserver.request.representation.NegotiatedRepresentation;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.RemoteServerPathMatcher;
import org.nakhoda.apiserver.routing.ResourceServices;
import org.nakhoda.apiserver.security.audit.AuditSubsystem;
import org.nakhoda.apiserver.security.serviceaccount.IssuerDiscovery;
import org.nakhoda.client.component.ComponentPages;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;

/** Wires up the services behind the JAX-RS filters and resources. */
final class RoutingModule implements AutoCloseable {
    /** The API's port has 128 workers: those that are left serve the requests that need no seat. */
    private static final PriorityAndFairness.Limits REQUESTS_IN_FLIGHT =
            new PriorityAndFairness.Limits(64, 56, Duration.ofSeconds(15));

    final PriorityAndFairness flowControl;
    final ApiServiceController aggregation;
    final RemoteServerPathMatcher remotePaths;
    final ConsoleBackend console;
    final FilterServices filterServices;
    final ResourceServices endpoints;

    RoutingModule(
            ServerContext context,
            SecurityModule security,
            RegistryModule registry,
            MonitoringModule monitoring,
            AuditSubsystem audit)
            throws IOException {
        ClusterStore store = context.store();
        this.flowControl = new PriorityAndFairness(
                store, REQUESTS_IN_FLIGHT, context.executor(), context.meters(), context.clock());
        this.aggregation = new ApiServiceController(
                store,
                context.catalogue(),
                context.internalApi(),
                ApiServiceController.identity(context.pki()),
                context.executor(),
                context.timer(),
                () -> store.epoch().isPresent(),
                context.clock());
        AggregatedApiProxy aggregated = aggregation.proxy();
        this.remotePaths = new RemoteServerPathMatcher(context.api(), aggregated);
        this.console = security.callers.console(new ConsoleBackend.Server(
                context.api(),
                remotePaths,
                store,
                security.authorizer,
                audit,
                context.clock(),
                context.executor(),
                context.timer()));
        LeaderForwarder forwarding = new LeaderForwarder(
                store,
                security.callers.masters(),
                info -> aggregated.serves(info.group(), info.version()),
                NegotiatedRepresentation::refusal,
                monitoring.masters::forwarded);
        this.filterServices = new FilterServices(
                security.callers.revocations(),
                security.certificateStreams,
                new RequestMetricsObserver(new RequestMetrics(context.metrics()), context.catalogue(), context.clock()),
                audit,
                security.callers.authentication(),
                forwarding,
                flowControl,
                security.authorizer,
                aggregated,
                NegotiatedRepresentation::refusal);
        this.endpoints = endpoints(context, security, registry, monitoring);
    }

    private ResourceServices endpoints(
            ServerContext context, SecurityModule security, RegistryModule registry, MonitoringModule monitoring) {
        Settings settings = context.settings();
        ClusterStore store = context.store();
        Catalogue catalogue = context.catalogue();
        VersionInfo version = VersionInfo.ofThisBuild();
        return new ResourceServices(
                registry.registry,
                new DiscoveryEndpoints(
                        catalogue, aggregation.versions(), settings.nodeAddress() + ":" + settings.apiPort()),
                new OpenApiEndpoints(catalogue, aggregation::openApi, aggregation::swaggers, version),
                new VersionEndpoint(version),
                new HealthEndpoints(List.of(HealthCheck.ping()), monitoring.readiness.checks()),
                monitoring.metrics,
                new ComponentPagesEndpoint(new ComponentPages(settings, version.gitVersion(), context.clock())),
                flowControl.dumps(),
                new IssuerDiscovery(security.issuers, security.verificationKeys),
                new HistoryEndpoints(store, catalogue, security.historyAuthorizer),
                new BackupEndpoint(store, version.gitVersion()),
                new ViewEndpoints(
                        store,
                        catalogue,
                        security.callers.authentication(),
                        security.authorizer,
                        context.api(),
                        context.clock(),
                        context.timer(),
                        context.executor(),
                        filterServices.forwarding(),
                        registry.usage,
                        settings),
                console);
    }

    @Override
    public void close() {
        ShutdownSequence.all(console, aggregation, flowControl);
    }
}
