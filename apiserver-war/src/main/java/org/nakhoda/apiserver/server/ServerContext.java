package org.nakhoda.apiserver.server;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.extension.customresource.LiveCatalogue;
import org.nakhoda.apiserver.request.ApiRouter;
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
        Clock clock,
        ScheduledExecutorService timer,
        ExecutorService executor) {
    Path pki() {
        return new DataDirectoryLayout(settings.dataDir()).pki();
    }

    /** A client with the API server's own identity. */
    LoopbackClient loopback() {
        return new LoopbackClient(api::handle);
    }
}
