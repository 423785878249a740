package org.nakhoda.node.server;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request's path, parsed once. Authorization and dispatch both go by its endpoint, so they cannot disagree about what is requested.
 *
 * @param segments of the decoded path, after the endpoint's own
 */
record ParsedAgentPath(Endpoint endpoint, List<String> segments, QueryParameters query) {
    /** What the agent serves. The subresources are those of {@code nodes} that the kubelet checks. */
    enum Endpoint {
        HEALTH("/healthz(?:/ping|/syncloop)?", "healthz", "proxy"),
        PODS("/pods/?", "pods", "proxy"),
        RUNNING_PODS("/runningpods/?", "pods", "proxy"),
        CONFIG("/configz", "configz", "proxy"),
        FLAGS("/flagz", "configz", "proxy"),
        STATUS("/statusz", "statusz"),
        METRICS("/metrics", "metrics"),
        RESOURCE_METRICS("/metrics/resource", "metrics"),
        CADVISOR_METRICS("/metrics/cadvisor", "metrics"),
        PROBE_METRICS("/metrics/probes", "metrics"),
        SLI_METRICS("/metrics/slis", "metrics"),
        SUMMARY("/stats/summary", "stats"),
        /** A monitor that probes for other kubelet metrics gets 404, not 401. */
        OTHER_METRICS("/metrics/.*", "metrics"),
        OTHER_STATS("/stats/.*", "stats"),
        SYSTEM_LOGS("/logs(?:/(.*))?"),
        CONTAINER_LOGS("/containerLogs/(.*)"),
        CHECKPOINT("/checkpoint/(.*)"),
        EXEC("/exec/(.*)"),
        ATTACH("/attach/(.*)"),
        PORT_FORWARD("/portForward/(.*)"),
        UNKNOWN("(?s).*");

        private final Pattern path;

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<String> subresources;

        Endpoint(String path, String... subresources) {
            this.path = Pattern.compile(path);
            this.subresources = List.of(subresources);
        }

        /** A bearer token needs {@code get} on one of these. Empty if only a client certificate gives access. */
        List<String> subresources() {
            return subresources;
        }

        boolean isStream() {
            return this == EXEC || this == ATTACH || this == PORT_FORWARD;
        }

        List<HttpMethod> methods() {
            if (isStream()) {
                return List.of(HttpMethod.GET, HttpMethod.POST);
            }
            return List.of(this == CHECKPOINT ? HttpMethod.POST : HttpMethod.GET);
        }
    }

    /** The namespace of the pod, if the path names one. */
    Optional<String> namespace() {
        return endpoint.isStream() || endpoint == Endpoint.CONTAINER_LOGS
                ? segments.stream().findFirst()
                : Optional.empty();
    }

    /** @param uri as the request line has it */
    static ParsedAgentPath parse(String uri) throws HttpErrorException {
        String path;
        QueryParameters query;
        try {
            QueryStringDecoder decoder = new QueryStringDecoder(uri);
            path = decoder.path();
            query = new QueryParameters(decoder.parameters());
        } catch (IllegalArgumentException e) {
            throw HttpErrorException.badRequest("the URL has an invalid percent-encoding");
        }
        for (Endpoint endpoint : Endpoint.values()) {
            Matcher match = endpoint.path.matcher(path);
            if (match.matches()) {
                String rest = match.groupCount() == 0 ? null : match.group(1);
                return new ParsedAgentPath(endpoint, rest == null ? List.of() : List.of(rest.split("/")), query);
            }
        }
        throw new AssertionError("UNKNOWN matches every path");
    }
}
