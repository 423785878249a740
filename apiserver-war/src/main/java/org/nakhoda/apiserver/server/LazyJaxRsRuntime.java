package org.nakhoda.apiserver.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.Supplier;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.JaxRsRuntime;
import org.nakhoda.apiserver.routing.ResourceServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A JAX-RS runtime that is created once, at its first use or ahead of it on another thread. After a failure the next use tries again. */
final class LazyJaxRsRuntime implements JaxRsRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(LazyJaxRsRuntime.class);

    private final Object lock = new Object();
    private final Supplier<JaxRsRuntime> factory;

    @GuardedBy("lock")
    private JaxRsRuntime runtime;

    LazyJaxRsRuntime(Supplier<JaxRsRuntime> factory) {
        this.factory = factory;
    }

    void preload() {
        try {
            runtime();
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("Failed to load JAX-RS ahead of its use", e);
        }
    }

    private JaxRsRuntime runtime() {
        synchronized (lock) {
            if (runtime == null) {
                runtime = factory.get();
            }
            return runtime;
        }
    }

    @Override
    public ApiRouter deploy(ResourceServices endpoints, FilterServices services) {
        return runtime().deploy(endpoints, services);
    }

    @Override
    public void close() {
        synchronized (lock) {
            ShutdownSequence.all(runtime);
            runtime = null;
        }
    }
}
