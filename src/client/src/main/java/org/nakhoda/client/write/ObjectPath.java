package org.nakhoda.client.write;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Paths of objects below an API server's root. Each argument stays one path segment, whatever it contains. */
public final class ObjectPath {
    /** The query for one page of a list. Servers that do not know {@code limitBytes} ignore it. */
    public static final String PAGE = "limit=500&limitBytes=" + (4 << 20);

    private ObjectPath() {}

    public static String of(HasMetadata object) {
        return of(
                object.getApiVersion(),
                object.getPlural(),
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
    }

    /**
     * @param apiVersion such as {@code v1} or {@code apps/v1}
     * @param plural the resource as it stands in URLs
     * @param namespace null or empty for cluster-scoped objects
     */
    public static String of(String apiVersion, String plural, String namespace, String name) {
        return collection(apiVersion, plural, namespace) + "/" + segment(name);
    }

    /** The path of a resource's collection, in one namespace or (null or empty) in all. */
    public static String collection(String apiVersion, String plural, String namespace) {
        return version(apiVersion)
                + (namespace == null || namespace.isEmpty() ? "" : "/namespaces/" + segment(namespace))
                + "/"
                + segment(plural);
    }

    /** The path of an API version's discovery document. */
    public static String version(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return slash < 0
                ? "/api/" + segment(apiVersion)
                : "/apis/" + segment(apiVersion.substring(0, slash)) + "/" + segment(apiVersion.substring(slash + 1));
    }

    /** The URL of a path, which may have a query, on the client's API server. */
    public static String url(KubernetesClient client, String path) {
        String root = client.getMasterUrl().toString();
        return (root.endsWith("/") ? root.substring(0, root.length() - 1) : root) + path;
    }

    /** Percent-encodes text as one path segment. */
    public static String segment(String text) {
        if (text.equals(".") || text.equals("..")) {
            return text.replace(".", "%2E");
        }
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
