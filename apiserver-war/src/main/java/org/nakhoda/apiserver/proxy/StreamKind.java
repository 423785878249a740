package org.nakhoda.apiserver.proxy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.PercentEncoding;

/** The subresources of pods that turn a connection into a stream, and how the agent wants to be asked for each. */
enum StreamKind {
    EXEC("exec") {
        @Override
        String agentPath(ResolvedPodTarget pod, ApiRequest request) {
            pod.requireNotCompleted("exec into");
            return containerPath("exec", pod, request);
        }
    },
    ATTACH("attach") {
        @Override
        String agentPath(ResolvedPodTarget pod, ApiRequest request) {
            pod.requireNotCompleted("attach to");
            return containerPath("attach", pod, request);
        }
    },
    PORT_FORWARD("portforward") {
        @Override
        String agentPath(ResolvedPodTarget pod, ApiRequest request) {
            List<String> ports = request.query().getOrDefault("ports", List.of());
            List<String> parameters = new ArrayList<>();
            ports.forEach(list -> Arrays.stream(list.split(",", -1))
                    .forEach(port -> parameters.add("port=" + PercentEncoding.encode(port))));
            return path("portForward", pod.namespace(), pod.name()) + query(parameters);
        }
    };

    private final String subresource;

    StreamKind(String subresource) {
        this.subresource = subresource;
    }

    static Optional<StreamKind> of(String subresource) {
        return Arrays.stream(values())
                .filter(kind -> kind.subresource.equals(subresource))
                .findFirst();
    }

    String subresource() {
        return subresource;
    }

    /** Path and query of the agent's own page for this stream. */
    abstract String agentPath(ResolvedPodTarget pod, ApiRequest request);

    private static String containerPath(String page, ResolvedPodTarget pod, ApiRequest request) {
        String container = pod.container(request.parameter("container").orElse(""));
        List<String> parameters = new ArrayList<>();
        request.query()
                .getOrDefault("command", List.of())
                .forEach(word -> parameters.add("command=" + PercentEncoding.encode(word)));
        flag(request, "stdin", "input", parameters);
        flag(request, "stdout", "output", parameters);
        flag(request, "stderr", "error", parameters);
        flag(request, "tty", "tty", parameters);
        return path(page, pod.namespace(), pod.name(), container) + query(parameters);
    }

    private static void flag(ApiRequest request, String name, String agentName, List<String> into) {
        if (request.flag(name)) {
            into.add(agentName + "=1");
        }
    }

    static String path(String... segments) {
        return PercentEncoding.path(List.of(segments));
    }

    static String query(List<String> parameters) {
        return parameters.isEmpty() ? "" : "?" + String.join("&", parameters);
    }
}
