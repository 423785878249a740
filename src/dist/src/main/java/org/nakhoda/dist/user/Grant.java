package org.nakhoda.dist.user;

import java.util.Optional;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.host.UserErrorException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A ClusterRole that {@code nakhoda user add} binds to a user.
 *
 * @param namespace empty for all namespaces
 */
public record Grant(String user, String role, String namespace) {
    static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    static final String LABEL = "nakhoda.org/user-grant";

    private static final Pattern USER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+-]{0,63}");
    private static final Pattern ROLE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,127}");
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** @param namespace empty for all namespaces */
    public static Grant checked(String user, String role, Optional<String> namespace) throws UserErrorException {
        if (!USER.matcher(user).matches()) {
            throw new UserErrorException(
                    "NAME must have at most 64 letters, digits and characters of ._@+-, and start with a letter or digit");
        }
        if (user.startsWith("kube-") || user.startsWith("kubernetes-")) {
            throw new UserErrorException(
                    "NAME must not start with kube- or kubernetes-, which the cluster's own identities use");
        }
        if (!ROLE.matcher(role).matches()) {
            throw new UserErrorException("--role must be the name of a ClusterRole, such as view, edit or admin");
        }
        if (namespace.filter(NAMESPACE.asMatchPredicate().negate()).isPresent()) {
            throw new UserErrorException("--namespace must be the name of a namespace");
        }
        return new Grant(user, role, namespace.orElse(""));
    }

    static Grant of(JsonNode binding) {
        return new Grant(
                binding.at("/subjects/0/name").asString(""),
                binding.at("/roleRef/name").asString(""),
                binding.at("/metadata/namespace").asString(""));
    }

    /** Whether this command made the binding, and nobody has changed whom it is for. */
    static boolean isGrant(JsonNode binding) {
        return binding.at("/metadata/labels").has(LABEL)
                && binding.path("subjects").size() == 1
                && binding.at("/metadata/name").asString("").equals(of(binding).bindingName());
    }

    String collectionPath() {
        return RBAC + (namespace.isEmpty() ? "clusterrolebindings" : "namespaces/" + namespace + "/rolebindings");
    }

    String path() {
        return collectionPath() + "/" + ObjectPath.segment(bindingName());
    }

    private String bindingName() {
        return "nakhoda:user:" + user + ":" + role;
    }

    ObjectNode binding() {
        ObjectNode binding = Json.object();
        binding.putObject("metadata")
                .put("name", bindingName())
                .putObject("labels")
                .put(LABEL, "true");
        binding.putObject("roleRef")
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "ClusterRole")
                .put("name", role);
        binding.putArray("subjects")
                .addObject()
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "User")
                .put("name", user);
        return binding;
    }

    /** Such as {@code the role edit in the namespace shop}. */
    String description() {
        return "the role " + role + (namespace.isEmpty() ? " in all namespaces" : " in the namespace " + namespace);
    }
}
