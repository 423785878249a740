package org.nakhoda.apiserver.request;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A path below {@code /api/VERSION} or {@code /apis/GROUP/VERSION}, divided by the JAX-RS templates that it matched.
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

    /**
     * @param parameters the value of a template variable, or null if none of that name matched
     * @param path all segments of the path
     * @return empty if the path is not about a resource
     */
    public static Optional<ResourcePath> of(UnaryOperator<String> parameters, List<String> path) {
        String resource = parameters.apply("resource");
        if (resource == null) {
            return Optional.empty();
        }
        String group = parameters.apply("group");
        boolean watch = parameters.apply("watch") != null;
        String namespace = parameters.apply("namespace");
        String name = parameters.apply("name");
        String subresource = parameters.apply("subresource");
        int length = (group == null ? 3 : 4)
                + (watch ? 1 : 0)
                + (namespace == null ? 0 : 2)
                + (name == null ? 0 : 1)
                + (subresource == null ? 0 : 1);
        boolean namespaces = resource.equals(NAMESPACES);
        boolean routed = !(group == null && namespace != null && namespaces)
                && (length == path.size() || PROXY.equals(subresource))
                && (!watch || orEmpty(subresource).isEmpty());
        return Optional.of(new ResourcePath(
                !routed ? Form.UNROUTED : watch ? Form.WATCH : Form.PLAIN,
                watch,
                orEmpty(group),
                parameters.apply("version"),
                orEmpty(namespace == null && namespaces ? name : namespace),
                resource,
                orEmpty(name),
                orEmpty(subresource),
                path.subList(length, path.size()),
                length));
    }

    private static String orEmpty(String part) {
        return part == null ? "" : part;
    }

    /** A cheap test before routing: unless it holds, the path is neither {@link #isProxy} nor {@link #isPodStream}. */
    public static boolean mayLeadToNode(List<String> path) {
        for (int i = 4; i < path.size(); i++) {
            if (path.get(i).equals(PROXY) || POD_STREAMS.contains(path.get(i))) {
                return true;
            }
        }
        return false;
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
