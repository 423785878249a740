package org.nakhoda.apiserver.discovery;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Route;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code /}: the paths at which somebody who looks around goes on. */
public final class RootPaths implements Route {
    private final List<Route> routes;
    private final Supplier<Collection<String>> console;

    /** @param console the console's paths, which are served in front of the routes */
    public RootPaths(List<Route> routes, Supplier<Collection<String>> console) {
        this.routes = List.copyOf(routes);
        this.console = console;
    }

    /** None: the list does not name itself. */
    @Override
    public List<String> paths() {
        return List.of();
    }

    @Override
    public boolean matches(ApiRequest request) {
        return request.path().isEmpty() && request.method().equals("GET");
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        TreeSet<String> paths = new TreeSet<>(console.get());
        routes.forEach(route -> paths.addAll(route.paths()));
        ObjectNode answer = Json.object();
        ArrayNode list = answer.putArray("paths");
        paths.forEach(list::add);
        return ApiResponse.json(200, answer);
    }
}
