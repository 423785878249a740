package org.nakhoda.apiserver.jaxrs;

import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.glassfish.jersey.internal.inject.InjectionManager;
import org.glassfish.jersey.server.spi.ExternalRequestContext;
import org.glassfish.jersey.server.spi.ExternalRequestScope;

/** The API's JAX-RS application. Names its one resource, so that nothing is scanned for. */
final class ApiApplication extends Application {

    /** One resource for all requests: making and injecting one for each would cost more than most answers. */
    @Override
    public Set<Class<?>> getClasses() {
        return Set.of(ApiResource.class);
    }

    @Override
    public Set<Object> getSingletons() {
        return Set.of(new AbstractBinder() {
            @Override
            protected void configure() {
                bind(new NoScope()).to(ExternalRequestScope.class).ranked(Integer.MAX_VALUE);
            }
        });
    }

    /** In the place of CDI's request scope, which no request needs, and which Jersey may not find during a deployment. */
    private static final class NoScope implements ExternalRequestScope<Object> {
        @Override
        public ExternalRequestContext<Object> open(InjectionManager manager) {
            return null;
        }

        @Override
        public void suspend(ExternalRequestContext<Object> context, InjectionManager manager) {}

        @Override
        public void resume(ExternalRequestContext<Object> context, InjectionManager manager) {}

        @Override
        public void close() {}
    }

    /** Jersey's own discovery, validation, WADL and monitoring would only cost start-up time here. */
    @Override
    public Map<String, Object> getProperties() {
        return Map.of(
                "jersey.config.disableAutoDiscovery",
                true,
                "jersey.config.server.wadl.disableWadl",
                true,
                "jersey.config.server.resource.validation.disable",
                true,
                "jersey.config.beanValidation.disable.server",
                true,
                "jersey.config.disableDefaultProvider",
                "ALL",
                "jersey.config.disableMoxyJson",
                true,
                "jersey.config.disableJsonProcessing",
                true,
                "jersey.config.disableMetainfServicesLookup",
                true);
    }
}
