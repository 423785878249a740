package org.nakhoda.apiserver.server;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.apiserver.bootstrap.InternalApi;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.extension.customresource.LiveCatalogue;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.metrics.RestClientMetrics;
import org.nakhoda.client.reconcile.WorkQueueMetrics;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;

/**
 * What every subsystem of the API server is built on.
 *
 * @param api usable once all subsystems are built
 * @param timer for short scheduled tasks
 * @param executor for tasks that may block
 */
record ServerContext(
        Settings settings,
        ClusterStore store,
        LiveCatalogue catalogue,
        ApiRouter api,
        MeterRegistry meters,
        MetricRegistry metrics,
        Clock clock,
        ScheduledExecutorService timer,
        ExecutorService executor) {
    Path pki() {
        return new DataDirectoryLayout(settings.dataDir()).pki();
    }

    /** A client with the API server's own identity. */
    LoopbackClient loopback() {
        return new LoopbackClient(internalApi());
    }

    /** The API for the server's own requests, which are counted. */
    InternalApi internalApi() {
        RestClientMetrics requests = new RestClientMetrics(metrics);
        return request -> {
            long began = System.nanoTime();
            ApiResponse response = api.handle(request);
            requests.observe(request.method(), RestClientMetrics.IN_PROCESS, response.status(), began);
            return response;
        };
    }

    /** The executor for one controller's tasks, which the {@code workqueue_*} metrics show under this name. */
    Executor queue(String controller) {
        return new WorkQueueMetrics(metrics).measured(controller, executor);
    }
}
