package org.nakhoda.apiserver.request;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.nakhoda.api.selector.FieldSelector;
import org.nakhoda.api.selector.InvalidSelectorException;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;

/**
 * What a request is about, read from its path and method alone (Kubernetes' RequestInfo).
 *
 * @param verb Kubernetes' verb for a resource, or the HTTP method in lower case for any other path
 * @param group empty for the core group
 * @param resource empty if this is no resource request
 * @param subresource empty for the main resource
 * @param namespace empty for all namespaces and for cluster-scoped resources
 * @param name empty for a collection
 * @param rest the segments after the subresource, for the subresources that take a path ({@code proxy})
 */
public record RequestInfo(
        String verb,
        String group,
        String version,
        String resource,
        String subresource,
        String namespace,
        String name,
        List<String> rest,
        ResourcePath.Form form) {

    /** The target of a request that the server makes to itself. */
    public RequestInfo(
            String verb,
            String group,
            String version,
            String resource,
            String subresource,
            String namespace,
            String name,
            List<String> rest) {
        this(verb, group, version, resource, subresource, namespace, name, rest, ResourcePath.Form.PLAIN);
    }

    public boolean resourceRequest() {
        return !resource.isEmpty();
    }

    public boolean watch() {
        return verb.equals("watch");
    }

    /** Whether the request may stay open for long, and is therefore no matter for the limits on requests in flight. */
    public boolean longRunning() {
        return watch()
                || switch (subresource) {
                    case "exec", "attach", "portforward", "proxy", "log" -> true;
                    default -> false;
                };
    }

    public boolean readOnly() {
        return switch (verb) {
            case "get", "list", "watch", "head", "options" -> true;
            default -> false;
        };
    }

    public Attributes attributes(UserInfo user, String path) {
        return new Attributes(
                user, verb, group, version, resource, subresource, namespace, name, resourceRequest(), path);
    }

    /** What an authorizer is asked about the request, in the name of its caller. */
    public Attributes attributes(ApiRequest request) {
        if (!resourceRequest()) {
            return attributes(request.caller(), request.pathText());
        }
        boolean collection =
                switch (verb) {
                    case "list", "watch", "deletecollection" -> true;
                    default -> false;
                };
        return new Attributes(
                request.caller(),
                verb,
                group,
                version,
                resource,
                subresource,
                namespace,
                name,
                true,
                "",
                collection && form == ResourcePath.Form.PLAIN
                        ? request.parameter("fieldSelector").orElse("")
                        : "");
    }

    public RequestInfo withVerb(String other) {
        return new RequestInfo(other, group, version, resource, subresource, namespace, name, rest, form);
    }

    /** The same request, about one object of the collection. */
    public RequestInfo object(String objectNamespace, String objectName) {
        return new RequestInfo(verb, group, version, resource, subresource, objectNamespace, objectName, rest, form);
    }

    /** @param matched empty if the request's path is not about a resource */
    public static RequestInfo of(ApiRequest request, Optional<ResourcePath> matched) {
        return matched.map(path -> ofResource(request, path)).orElseGet(() -> nonResource(request));
    }

    public static RequestInfo nonResource(ApiRequest request) {
        return new RequestInfo(request.method().toLowerCase(Locale.ROOT), "", "", "", "", "", "", List.of());
    }

    private static RequestInfo ofResource(ApiRequest request, ResourcePath path) {
        String verb = path.watchPrefix() ? "watch" : verb(request, path.name());
        boolean selects = !path.watchPrefix() && (verb.equals("list") || verb.equals("watch"));
        return new RequestInfo(
                verb,
                path.group(),
                path.version(),
                path.resource(),
                path.subresource(),
                path.namespace(),
                selects ? selectedName(request) : path.name(),
                path.rest(),
                path.form());
    }

    /** An unknown method has no verb, so that a method named LIST or IMPERSONATE is not mistaken for one. */
    private static String verb(ApiRequest request, String name) {
        return switch (request.method()) {
            case "GET", "HEAD" -> !name.isEmpty() ? "get" : request.flag("watch") ? "watch" : "list";
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> name.isEmpty() ? "deletecollection" : "delete";
            case "OPTIONS" -> "options";
            default -> "";
        };
    }

    /** A list of the one object of a name is authorized as that object, so that a role can grant it by name. */
    private static String selectedName(ApiRequest request) {
        try {
            return request.parameter("fieldSelector")
                    .flatMap(text -> FieldSelector.parse(text).required("metadata.name"))
                    .filter(name -> UriDecoder.isName(name) && name.indexOf('%') < 0)
                    .orElse("");
        } catch (InvalidSelectorException rejectedByTheHandler) {
            return "";
        }
    }
}
