package org.nakhoda.apiserver.jaxrs;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.glassfish.jersey.CommonProperties;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.glassfish.jersey.internal.inject.InjectionManager;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.glassfish.jersey.server.model.Parameter;
import org.glassfish.jersey.server.model.Resource;
import org.glassfish.jersey.server.model.ResourceMethod;
import org.glassfish.jersey.server.spi.ExternalRequestContext;
import org.glassfish.jersey.server.spi.ExternalRequestScope;
import org.glassfish.jersey.server.spi.internal.ValueParamProvider;
import org.nakhoda.apiserver.jaxrs.filter.FilterChain;
import org.nakhoda.apiserver.jaxrs.filter.RequestState;
import org.nakhoda.apiserver.jaxrs.resource.ApiGroupsResource;
import org.nakhoda.apiserver.jaxrs.resource.BackupResource;
import org.nakhoda.apiserver.jaxrs.resource.ConsoleApiResource;
import org.nakhoda.apiserver.jaxrs.resource.ConsoleResource;
import org.nakhoda.apiserver.jaxrs.resource.CoreApiResource;
import org.nakhoda.apiserver.jaxrs.resource.FlagzResource;
import org.nakhoda.apiserver.jaxrs.resource.FlowControlDebugResource;
import org.nakhoda.apiserver.jaxrs.resource.GroupVersionResource;
import org.nakhoda.apiserver.jaxrs.resource.HealthResource;
import org.nakhoda.apiserver.jaxrs.resource.HistoryResource;
import org.nakhoda.apiserver.jaxrs.resource.IssuerConfigurationResource;
import org.nakhoda.apiserver.jaxrs.resource.IssuerKeysResource;
import org.nakhoda.apiserver.jaxrs.resource.MetricsResource;
import org.nakhoda.apiserver.jaxrs.resource.OpenApiResource;
import org.nakhoda.apiserver.jaxrs.resource.RootResource;
import org.nakhoda.apiserver.jaxrs.resource.StatuszResource;
import org.nakhoda.apiserver.jaxrs.resource.VersionResource;
import org.nakhoda.apiserver.jaxrs.resource.ViewsResource;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.ResourceServices;

/** The JAX-RS application. Its resources and providers are registered as instances, so nothing is scanned for or created per request. */
final class ApiApplication extends ResourceConfig {
    /** Without resources. */
    ApiApplication() {
        // the discovery of providers, validation and WADL would only cost start-up time
        property(CommonProperties.FEATURE_AUTO_DISCOVERY_DISABLE, true);
        property(CommonProperties.METAINF_SERVICES_LOOKUP_DISABLE, true);
        property(CommonProperties.PROVIDER_DEFAULT_DISABLE, "ALL");
        property(CommonProperties.MOXY_JSON_FEATURE_DISABLE, true);
        property(CommonProperties.JSON_PROCESSING_FEATURE_DISABLE, true);
        property(ServerProperties.WADL_FEATURE_DISABLE, true);
        property(ServerProperties.RESOURCE_VALIDATION_DISABLE, true);
        property(ServerProperties.BV_FEATURE_DISABLE, true);
        property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true);
        register(new AbstractBinder() {
            @Override
            protected void configure() {
                bind(new NoScope()).to(ExternalRequestScope.class).ranked(Integer.MAX_VALUE);
                bind(new ContextParameters()).to(ValueParamProvider.class);
            }
        });
    }

    /** @param currentRequest the request that the calling thread handles */
    ApiApplication(ResourceServices endpoints, FilterServices services, Supplier<RequestState> currentRequest) {
        this();
        GroupVersionResource groupVersion = new GroupVersionResource(endpoints.discovery(), endpoints.registry());
        List<Object> resources = List.of(
                new CoreApiResource(endpoints.discovery(), groupVersion),
                new ApiGroupsResource(endpoints.discovery(), groupVersion),
                new OpenApiResource(endpoints.openApi()),
                new HealthResource(endpoints.health()),
                new VersionResource(endpoints.version()),
                new MetricsResource(endpoints.metrics(), endpoints.health()),
                new StatuszResource(endpoints.pages()),
                new FlagzResource(endpoints.pages()),
                new FlowControlDebugResource(endpoints.flowControl()),
                new IssuerConfigurationResource(endpoints.issuer()),
                new IssuerKeysResource(endpoints.issuer()),
                new HistoryResource(endpoints.history()),
                new BackupResource(endpoints.backup()),
                new ViewsResource(endpoints.views()),
                new ConsoleResource(endpoints.console()),
                new ConsoleApiResource(endpoints.console().api()));
        resources.forEach(this::registerResource);
        registerResource(new RootResource(resources, endpoints));

        FilterChain filters = new FilterChain(endpoints, services);
        filters.registerWith(this);
        register(new StatusExceptionMapper(currentRequest, filters, endpoints, services));
    }

    /** {@code register(resource)} would log a false warning, and look the instance up in the injection framework for each request. */
    private void registerResource(Object resource) {
        registerResources(boundTo(resource, Resource.from(resource.getClass(), true)));
    }

    private static Resource boundTo(Object instance, Resource declared) {
        Resource.Builder bound = Resource.builder(declared.getPath());
        for (ResourceMethod method : declared.getAllMethods()) {
            bound.addMethod(method).handledBy(instance, method.getInvocable().getDefinitionMethod());
        }
        declared.getChildResources().forEach(child -> bound.addChildResource(boundTo(instance, child)));
        return bound.build();
    }

    /** Supplies the {@code @Context} parameters of resource methods, which Jersey would otherwise look up in its injection framework. */
    private static final class ContextParameters implements ValueParamProvider {
        @Override
        public Function<ContainerRequest, ?> getValueProvider(Parameter parameter) {
            if (parameter.getRawType() == ApiRequest.class) {
                return request -> RequestState.of(request).request();
            }
            return parameter.getRawType() == RequestInfo.class
                    ? request -> RequestState.of(request).info()
                    : null;
        }

        @Override
        public PriorityType getPriority() {
            return Priority.HIGH;
        }
    }

    /** Replaces CDI's request scope, which no request needs, and which Jersey may not find during a deployment. */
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
}
