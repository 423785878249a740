package org.nakhoda.apiserver.transport.servlet;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.net.URL;
import java.util.List;
import java.util.function.Supplier;
import org.nakhoda.apiserver.server.ApiServerLifecycle;
import org.nakhoda.apiserver.server.hosting.ClassLoaderLeakCleaner;
import org.nakhoda.apiserver.server.hosting.WarLifecycle;
import org.nakhoda.client.component.ComponentHost;

/** The application's one master, as its servlet and its EJBs find it. */
@ApplicationScoped
public class MasterBean {
    private final WarLifecycle war = new WarLifecycle();

    public void start(Supplier<List<URL>> jersey) {
        ClassLoaderLeakCleaner.avoid();
        try {
            war.start(System.getProperties(), System.getenv(), jersey);
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    public ApiServerLifecycle master() {
        return war.master();
    }

    @Produces
    public ComponentHost deployment() {
        return war;
    }

    /** Idempotent. */
    @PreDestroy
    public void stop() {
        war.stop(ClassLoaderLeakCleaner::remove);
    }
}
