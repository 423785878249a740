package org.nakhoda.apiserver.server;

import java.util.function.BooleanSupplier;
import org.nakhoda.apiserver.extension.aggregation.ApiServiceMetrics;
import org.nakhoda.apiserver.monitoring.metrics.HighAvailabilityMetrics;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.monitoring.metrics.StoreMetrics;
import org.nakhoda.apiserver.security.audit.AuditSubsystem;
import org.nakhoda.db.store.ClusterStore;

/** Wires up the metrics and the readiness check. */
final class MonitoringModule {
    final MetricsEndpoint metrics = new MetricsEndpoint();
    final HighAvailabilityMetrics masters;
    final ReadinessCheck readiness;

    /** @param leading whether this master leads and has started its leader tasks */
    MonitoringModule(ClusterStore store, AuditSubsystem audit, BooleanSupplier leading) {
        audit.measure(metrics.registry());
        metrics.beforehand(new StoreMetrics(metrics.registry(), store)::refresh);
        this.masters = new HighAvailabilityMetrics(metrics.registry(), store);
        metrics.beforehand(masters::refresh);
        metrics.beforehand(new ApiServiceMetrics(store, metrics.registry(), metrics.kubernetesMetrics())::refresh);
        this.readiness = new ReadinessCheck(store, leading);
    }
}
