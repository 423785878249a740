package org.nakhoda.apiserver.security.authn;

import java.security.cert.X509Certificate;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;

/** One way of telling who calls. Several are asked in order; the first that knows the credential decides. */
public interface Authenticator {
    /**
     * @return empty if the request carries no credential of this kind
     * @throws ApiException UNAUTHORIZED if it carries one that is not valid
     */
    Optional<UserInfo> authenticate(Credentials credentials);

    /** Whether another server may have to be asked about these. Never waits. */
    default boolean mayWait(Credentials credentials) {
        return false;
    }

    /**
     * What a request shows of its caller. Any may be null.
     *
     * @param impersonated whom the caller wants to act as; see {@code Impersonation}
     * @param forwardedCaller for whom a master says that it sends the request on; see {@link ForwardedCallerHeader}
     * @param known whom this server has recognized before authentication, by a session; nothing that a client sends sets it
     */
    record Credentials(
            X509Certificate clientCertificate,
            String bearerToken,
            UserInfo impersonated,
            String forwardedCaller,
            UserInfo known) {
        /** As a client has shown them. */
        public Credentials(
                X509Certificate clientCertificate, String bearerToken, UserInfo impersonated, String forwardedCaller) {
            this(clientCertificate, bearerToken, impersonated, forwardedCaller, null);
        }

        /** Of a caller that sends its own request. */
        public Credentials(X509Certificate clientCertificate, String bearerToken, UserInfo impersonated) {
            this(clientCertificate, bearerToken, impersonated, null);
        }

        /** Of a caller that acts as itself. */
        public Credentials(X509Certificate clientCertificate, String bearerToken) {
            this(clientCertificate, bearerToken, null, null);
        }

        /** Of a caller who is known, and whose requests are sent on to the leader like any client's. */
        public static Credentials of(UserInfo known, UserInfo impersonated) {
            return new Credentials(null, null, impersonated, null, known);
        }
    }
}
