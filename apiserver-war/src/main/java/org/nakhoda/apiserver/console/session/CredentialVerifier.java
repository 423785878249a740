package org.nakhoda.apiserver.console.session;

import java.util.Optional;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** Checks whether login credentials are still valid. Each method may wait, and throws SERVICE_UNAVAILABLE where it cannot tell at present. */
public interface CredentialVerifier {
    /** Empty if the token is not good. */
    Optional<UserInfo> bearerOf(String token);

    /** Whether the certificate that a proof without a token stands for has been revoked. */
    boolean isRevoked(LoginCredential proof);

    /** What takes the place of a proof that has a refresh token; empty if its provider refuses that. */
    Optional<LoginCredential> renewed(LoginCredential expired);
}
