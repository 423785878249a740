package org.nakhoda.apiserver.http;

import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;

/** The API's JAX-RS application. Names its one resource, so that nothing is scanned for. */
final class ApiApplication extends Application {

    /** One resource for all requests: making and injecting one for each would cost more than most answers. */
    @Override
    public Set<Class<?>> getClasses() {
        return Set.of(ApiResource.class);
    }

    /** Jersey's own discovery, validation, WADL and monitoring would only cost start-up time here. */
    @Override
    public Map<String, Object> getProperties() {
        return Map.of(
                "jersey.config.disableAutoDiscovery", true,
                "jersey.config.server.wadl.disableWadl", true,
                "jersey.config.server.resource.validation.disable", true,
                "jersey.config.beanValidation.disable.server", true,
                "jersey.config.disableMoxyJson", true,
                "jersey.config.disableJsonProcessing", true,
                "jersey.config.disableMetainfServicesLookup", true);
    }
}
