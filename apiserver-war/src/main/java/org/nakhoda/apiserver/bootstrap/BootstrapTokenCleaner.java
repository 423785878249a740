package org.nakhoda.apiserver.bootstrap;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.security.authn.BootstrapToken;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes bootstrap tokens whose time is over (Kubernetes' token cleaner). */
public final class BootstrapTokenCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapTokenCleaner.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);

    private final ClusterStore store;
    private final LoopbackClient api;
    private final InstantSource clock;
    private final BackgroundLoop loop;
    private final ScheduledExecutorService timer;

    /** @param executor for tasks that may wait */
    public BootstrapTokenCleaner(
            ClusterStore store,
            LoopbackClient api,
            InstantSource clock,
            Executor executor,
            ScheduledExecutorService timer) {
        this.store = store;
        this.api = api;
        this.clock = clock;
        this.loop = new BackgroundLoop("bootstrap token cleanup", executor, this::clean);
        this.timer = timer;
    }

    public void begin() {
        loop.tick(timer, PERIOD);
        loop.wake();
    }

    private void clean() {
        for (StoredObject secret :
                store.list(BootstrapToken.SECRETS, BootstrapToken.NAMESPACE).objects()) {
            if (secret.key().name().startsWith(BootstrapToken.PREFIX)
                    && BootstrapToken.of(secret)
                            .filter(token -> token.expired(clock.instant()))
                            .isPresent()
                    && store.epoch().isPresent()) {
                List<String> path = List.of(
                        "api",
                        "v1",
                        "namespaces",
                        BootstrapToken.NAMESPACE,
                        "secrets",
                        secret.key().name());
                if (api.delete(path, secret.uid())) {
                    LOG.info(
                            "Deleted the expired bootstrap token {}",
                            secret.key().name());
                }
            }
        }
    }

    public void end() {
        loop.stopTicking();
    }
}
