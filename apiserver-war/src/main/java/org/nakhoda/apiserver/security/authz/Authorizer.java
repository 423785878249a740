package org.nakhoda.apiserver.security.authz;

import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** Decides whether a caller may do what a request asks. */
public interface Authorizer {
    Decision authorize(Attributes attributes);

    /** The namespaces in which a user has been given rights that hold only there. */
    default Set<String> namespacesOf(UserInfo user) {
        return Set.of();
    }

    /** Whether {@link #authorize} may have to wait for a webhook. */
    default boolean mayWait() {
        return false;
    }

    /**
     * @param denied whether later authorizers must not be asked
     * @param reason why not, for the Status's message; may be empty
     */
    record Decision(boolean allowed, boolean denied, String reason) {
        public static final Decision ALLOWED = new Decision(true, "");

        /** If it is not allowed, the authorizer has no opinion. */
        public Decision(boolean allowed, String reason) {
            this(allowed, false, reason);
        }
    }

    /**
     * What is asked, in RBAC's terms.
     *
     * @param verb get, list, watch, create, update, patch, delete, deletecollection, or for a path the HTTP method in lower case
     * @param path the URL's path; decides only for requests that are not about a resource
     * @param fieldSelector by which the objects of a collection are chosen, as it was written; empty if there is none
     */
    record Attributes(
            UserInfo user,
            String verb,
            String group,
            String version,
            String resource,
            String subresource,
            String namespace,
            String name,
            boolean resourceRequest,
            String path,
            String fieldSelector) {
        public Attributes(
                UserInfo user,
                String verb,
                String group,
                String version,
                String resource,
                String subresource,
                String namespace,
                String name,
                boolean resourceRequest,
                String path) {
            this(user, verb, group, version, resource, subresource, namespace, name, resourceRequest, path, "");
        }

        public boolean about(GroupResource asked) {
            return resource.equals(asked.resource()) && group.equals(asked.group());
        }
    }
}
