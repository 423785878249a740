package org.nakhoda.apiserver.request;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A path below {@code /api/VERSION} or {@code /apis/GROUP/VERSION}, divided as Kubernetes divides it. This is the only parser of such
 * paths: the transports, authorization and the handlers all use its result.
 *
 * <pre>
 *   [watch/] [namespaces/NAMESPACE/] RESOURCE [/NAME [/SUBRESOURCE [/REST...]]]
 * </pre>
 *
 * Absent parts are empty.
 *
 * @param watchPrefix whether the path has the {@code /watch/} prefix, routed or not
 * @param namespace for {@code namespaces/NAME} this is NAME, because a Namespace is authorized as if it were inside itself
 * @param length the number of segments before {@code rest}
 */
public record ResourcePath(
        Form form,
        boolean watchPrefix,
        String group,
        String version,
        String namespace,
        String resource,
        String name,
        String subresource,
        List<String> rest,
        int length) {
    private static final String NAMESPACES = "namespaces";
    private static final String PROXY = "proxy";
    private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");
    private static final Set<String> PROXIED = Set.of("nodes", "pods", "services");
    private static final Set<String> POD_STREAMS = Set.of("log", "exec", "attach", "portforward");

    /** Which of the API's routes a path fits. */
    public enum Form {
        PLAIN,
        /** The deprecated {@code /watch/} prefix. */
        WATCH,
        /** None. The request is authorized by its parts, as in Kubernetes, but only an aggregated server can serve it. */
        UNROUTED
    }

    /** Empty if the path is not about a resource. */
    public static Optional<ResourcePath> parse(List<String> path) {
        int size = path.size();
        boolean core = size >= 3 && path.get(0).equals("api");
        if (!core && !(size >= 4 && path.get(0).equals("apis"))) {
            return Optional.empty();
        }
        int at = core ? 2 : 3;
        String version = path.get(at - 1);
        boolean watch = path.get(at).equals("watch") && size > at + 1;
        if (watch) {
            at++;
        }
        String namespace = path.get(at).equals(NAMESPACES) ? segment(path, at + 1) : "";
        boolean belowNamespace =
                path.get(at).equals(NAMESPACES) && size > at + 2 && !NAMESPACE_SUBRESOURCES.contains(path.get(at + 2));
        if (belowNamespace) {
            at += 2;
        }
        String resource = path.get(at);
        String subresource = segment(path, at + 2);
        int length = Math.min(size, at + 3);
        boolean routed = !(core && belowNamespace && resource.equals(NAMESPACES))
                && (length == size || subresource.equals(PROXY))
                && (!watch || subresource.isEmpty());
        Form form = !routed ? Form.UNROUTED : watch ? Form.WATCH : Form.PLAIN;
        return Optional.of(new ResourcePath(
                form,
                watch,
                core ? "" : path.get(1),
                version,
                namespace,
                resource,
                segment(path, at + 1),
                subresource,
                path.subList(length, size),
                length));
    }

    private static String segment(List<String> path, int index) {
        return index < path.size() ? path.get(index) : "";
    }

    /** Whether the path leads through the proxy of a node, a pod or a service. */
    public boolean isProxy() {
        return form == Form.PLAIN && group.isEmpty() && subresource.equals(PROXY) && PROXIED.contains(resource);
    }

    /** Whether the agent of a pod's node responds. */
    public boolean isPodStream() {
        return form == Form.PLAIN && group.isEmpty() && resource.equals("pods") && POD_STREAMS.contains(subresource);
    }
}
