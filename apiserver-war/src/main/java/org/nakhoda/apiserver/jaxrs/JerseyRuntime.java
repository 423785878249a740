package org.nakhoda.apiserver.jaxrs;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.glassfish.jersey.server.ApplicationHandler;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.JaxRsRuntime;
import org.nakhoda.apiserver.routing.ResourceServices;

/**
 * Jersey without a servlet container. Must not be used on the thread that deploys the WAR: there the application server adds its tracing to
 * JAX-RS, which costs every request a tenth of its time and needs a servlet context.
 */
public final class JerseyRuntime implements JaxRsRuntime {
    private final List<JerseyRouter> routers = new CopyOnWriteArrayList<>();

    public JerseyRuntime() {
        new ApplicationHandler(new ApiApplication()).onShutdown(null);
    }

    @Override
    public ApiRouter deploy(ResourceServices endpoints, FilterServices services) {
        JerseyRouter router = new JerseyRouter(endpoints, services);
        routers.add(router);
        return router;
    }

    @Override
    public void close() {
        routers.forEach(JerseyRouter::shutDown);
        routers.clear();
    }
}
