package org.nakhoda.apiserver.server;

import java.util.function.BooleanSupplier;
import org.nakhoda.apiserver.monitoring.metrics.MasterMetrics;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.monitoring.metrics.StoreMetrics;
import org.nakhoda.apiserver.security.audit.AuditLog;
import org.nakhoda.db.store.ClusterStore;

/** Wires up the metrics and the readiness check. */
final class MonitoringModule {
    final MetricsEndpoint metrics = new MetricsEndpoint();
    final MasterMetrics masters;
    final ReadinessCheck readiness;

    /** @param leading whether this master leads and has started its leader tasks */
    MonitoringModule(ClusterStore store, AuditLog audit, BooleanSupplier leading) {
        audit.measure(metrics.registry());
        metrics.beforehand(new StoreMetrics(metrics.registry(), store)::refresh);
        this.masters = new MasterMetrics(metrics.registry(), store);
        metrics.beforehand(masters::refresh);
        this.readiness = new ReadinessCheck(store, leading);
    }
}
