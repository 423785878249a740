package org.nakhoda.apiserver.routing;

import org.nakhoda.apiserver.console.ConsoleBackend;
import org.nakhoda.apiserver.console.view.ViewEndpoints;
import org.nakhoda.apiserver.discovery.DiscoveryEndpoints;
import org.nakhoda.apiserver.discovery.VersionEndpoint;
import org.nakhoda.apiserver.discovery.openapi.OpenApiEndpoints;
import org.nakhoda.apiserver.monitoring.health.HealthEndpoints;
import org.nakhoda.apiserver.monitoring.metrics.ComponentPagesEndpoint;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.registry.backup.BackupEndpoint;
import org.nakhoda.apiserver.registry.history.HistoryEndpoints;
import org.nakhoda.apiserver.request.flowcontrol.FlowControlDumps;
import org.nakhoda.apiserver.security.serviceaccount.IssuerDiscovery;

/** The services that the JAX-RS resources call. */
public record ResourceServices(
        Registry registry,
        DiscoveryEndpoints discovery,
        OpenApiEndpoints openApi,
        VersionEndpoint version,
        HealthEndpoints health,
        MetricsEndpoint metrics,
        ComponentPagesEndpoint pages,
        FlowControlDumps flowControl,
        IssuerDiscovery issuer,
        HistoryEndpoints history,
        BackupEndpoint backup,
        ViewEndpoints views,
        ConsoleBackend console) {}
