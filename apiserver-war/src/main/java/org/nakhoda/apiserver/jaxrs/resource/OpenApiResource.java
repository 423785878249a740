package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.discovery.openapi.OpenApiEndpoints;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The OpenAPI documents, which kubectl uses to validate and explain. */
@Path("openapi")
public final class OpenApiResource {
    private final OpenApiEndpoints openApi;
    private final V3Document v3Document;

    public OpenApiResource(OpenApiEndpoints openApi) {
        this.openApi = openApi;
        this.v3Document = new V3Document(openApi);
    }

    @GET
    @Path("v2")
    public ApiResponse v2(@Context ApiRequest request) {
        return openApi.v2Document(request);
    }

    @GET
    @Path("v3")
    public ApiResponse v3Index(@Context ApiRequest request) {
        return openApi.v3Index(request);
    }

    /** The aggregation filter proxies these for extension API servers. */
    @Path("v3/apis/{group}/{version: [^/]+$}")
    public V3Document v3OfNamedGroup() {
        return v3Document;
    }

    @Path("v3/{path: .+}")
    public V3Document v3OfAnyPath() {
        return v3Document;
    }

    /** The OpenAPI v3 document of one group version. */
    public static final class V3Document {
        private final OpenApiEndpoints openApi;

        V3Document(OpenApiEndpoints openApi) {
            this.openApi = openApi;
        }

        @GET
        public ApiResponse get(@Context ApiRequest request) {
            return openApi.v3Document(
                    request,
                    String.join("/", request.path().subList(2, request.path().size())));
        }
    }
}
