package org.nakhoda.node.image;

import java.util.Set;
import org.nakhoda.node.cri.v1.AuthConfig;

/**
 * One credential for a registry.
 *
 * @param auth empty to ask as nobody
 * @param proofs by any of these a pod shows later that it could have pulled the image, too
 */
record RegistryCredential(AuthConfig auth, Set<String> proofs) {
    /** The proof that every pod has. */
    static final String EVERYBODY = "everybody";

    static final RegistryCredential ANONYMOUS = ofNode(AuthConfig.getDefaultInstance());

    static RegistryCredential ofNode(AuthConfig auth) {
        return new RegistryCredential(auth, Set.of(EVERYBODY));
    }

    @Override
    public String toString() {
        return "login of " + auth.getUsername();
    }
}
