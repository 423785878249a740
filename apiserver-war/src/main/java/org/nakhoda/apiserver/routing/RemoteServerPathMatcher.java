package org.nakhoda.apiserver.routing;

import java.util.List;
import java.util.Optional;
import org.nakhoda.apiserver.console.ConsoleBackend;
import org.nakhoda.apiserver.extension.aggregation.AggregatedApiProxy;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.ProxiedPathMatcher;
import org.nakhoda.apiserver.request.ResourcePath;

/**
 * Recognizes the paths that another server serves. HTTP engines need that before they read a body or choose a thread, so such a path is
 * matched ahead of its request.
 */
public final class RemoteServerPathMatcher implements ProxiedPathMatcher {
    private final ApiRouter router;
    private final AggregatedApiProxy aggregation;

    public RemoteServerPathMatcher(ApiRouter router, AggregatedApiProxy aggregation) {
        this.router = router;
        this.aggregation = aggregation;
    }

    /** The path's parts, if a node, a pod, a service or an extension API server serves it. */
    public Optional<ResourcePath> resource(List<String> path) {
        return ResourcePath.mayLeadToNode(path) || mayBeAggregated(path)
                ? router.match(path).filter(matched -> matched.isPodStream() || isProxied(matched))
                : Optional.empty();
    }

    @Override
    public int segments(List<String> path) {
        return ConsoleBackend.owns(path)
                ? ConsoleBackend.portSegments(path)
                : resource(path)
                        .filter(this::isProxied)
                        .map(ResourcePath::length)
                        .orElse(0);
    }

    private boolean isProxied(ResourcePath path) {
        return path.isProxy() || aggregation.serves(path.group(), path.version());
    }

    private boolean mayBeAggregated(List<String> path) {
        return path.size() > 2
                && (path.get(0).equals("api")
                        ? aggregation.serves("", path.get(1))
                        : aggregation.serves(path.get(1), path.get(2)));
    }
}
