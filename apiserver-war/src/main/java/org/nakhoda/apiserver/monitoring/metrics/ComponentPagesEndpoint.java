package org.nakhoda.apiserver.monitoring.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.client.component.ComponentPages;
import org.nakhoda.client.component.ControlPlaneComponentType;

/** {@code /statusz} and {@code /flagz} of the API server, or with {@code ?component=} of the scheduler or the controllers. */
public final class ComponentPagesEndpoint {
    public static final List<String> PATHS =
            List.of("/flagz", "/healthz", "/livez", "/metrics", "/metrics/slis", "/readyz", "/statusz");

    private final ComponentPages pages;

    public ComponentPagesEndpoint(ComponentPages pages) {
        this.pages = pages;
    }

    public ApiResponse statusz(ApiRequest request) {
        return response(pages.statusz(
                component(request), PATHS, request.header("accept").orElse("")));
    }

    public ApiResponse flagz(ApiRequest request) {
        return response(pages.flagz(component(request), request.header("accept").orElse("")));
    }

    private static String component(ApiRequest request) {
        return Stream.of(ControlPlaneComponentType.values())
                .map(ControlPlaneComponentType::component)
                .filter(request.parameter(MetricsEndpoint.COMPONENT_PARAMETER).orElse("")::equals)
                .findFirst()
                .orElse("kube-apiserver");
    }

    private static ApiResponse response(ComponentPages.Page page) {
        return new ApiResponse(
                200,
                Map.of(),
                new ApiResponse.Body.Whole(page.contentType(), page.body().getBytes(UTF_8)));
    }
}
