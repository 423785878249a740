package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.apiserver.discovery.RootPathsDocument;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.routing.ResourceServices;

/** Lists the paths of the other resources. The system tests require an access rule for each path in this list. */
@Path("/")
public final class RootResource {
    private final List<String> declared;
    private final ResourceServices endpoints;

    public RootResource(List<Object> resources, ResourceServices endpoints) {
        this.declared = resources.stream().flatMap(RootResource::literalPaths).toList();
        this.endpoints = endpoints;
    }

    @GET
    public ApiResponse paths() {
        return RootPathsDocument.document(Stream.of(
                        declared,
                        List.of("/console/port/"),
                        endpoints.discovery().paths(),
                        endpoints.health().paths(),
                        endpoints.views().paths())
                .flatMap(List::stream));
    }

    /** The paths of a root resource's methods, but for those with variables. */
    private static Stream<String> literalPaths(Object resource) {
        String root = "/" + resource.getClass().getAnnotation(Path.class).value();
        return Stream.of(resource.getClass().getMethods())
                .filter(method -> method.getReturnType() == ApiResponse.class)
                .map(method -> method.getAnnotation(Path.class))
                .map(below -> below == null ? root : root + "/" + below.value())
                .filter(path -> !path.contains("{"));
    }
}
