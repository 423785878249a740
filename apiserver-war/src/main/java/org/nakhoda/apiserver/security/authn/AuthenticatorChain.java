package org.nakhoda.apiserver.security.authn;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;

/**
 * Asks the authenticators in order. A request without any credential is anonymous, which by default is good only for health,
 * version and the ConfigMap {@code cluster-info}; a credential that is shown and not valid is refused even there.
 */
public final class AuthenticatorChain {
    private static final Set<String> ANONYMOUS_PATHS = Set.of("healthz", "livez", "readyz", "version");

    /** Read by {@code kubeadm join}, if RBAC allows it. */
    private static final List<String> CLUSTER_INFO =
            List.of("api", "v1", "namespaces", "kube-public", "configmaps", "cluster-info");

    public static final Predicate<List<String>> DEFAULT_ANONYMOUS =
            path -> (!path.isEmpty() && ANONYMOUS_PATHS.contains(path.get(0))) || path.equals(CLUSTER_INFO);

    private final List<Authenticator> authenticators;
    private final Predicate<List<String>> anonymous;

    public AuthenticatorChain(List<Authenticator> authenticators) {
        this(authenticators, DEFAULT_ANONYMOUS);
    }

    /** @param anonymous which paths need no credentials */
    public AuthenticatorChain(List<Authenticator> authenticators, Predicate<List<String>> anonymous) {
        this.anonymous = anonymous;
        this.authenticators = List.copyOf(authenticators);
    }

    /**
     * @param path the request path's segments
     * @throws ApiException UNAUTHORIZED if nobody can be told
     */
    public UserInfo authenticate(Credentials credentials, List<String> path) {
        if (credentials.known() != null) {
            return credentials.known();
        }
        try {
            for (Authenticator authenticator : authenticators) {
                Optional<UserInfo> user = authenticator.authenticate(credentials);
                if (user.isPresent()) {
                    return user.get();
                }
            }
        } catch (ApiException refused) {
            throw refused.reason() == Reason.UNAUTHORIZED ? unauthorized() : refused;
        }
        if (credentials.bearerToken() == null && anonymous.test(path)) {
            return UserInfo.anonymous();
        }
        throw unauthorized();
    }

    /** Whether {@link #authenticate} may have to wait for another server. */
    public boolean mayWait(Credentials credentials) {
        if (credentials.bearerToken() != null) {
            for (Authenticator authenticator : authenticators) {
                if (authenticator.mayWait(credentials)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A client learns no more than that it is not known. */
    private static ApiException unauthorized() {
        return ApiException.of(Reason.UNAUTHORIZED, "Unauthorized");
    }
}
