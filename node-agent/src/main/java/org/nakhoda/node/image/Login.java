package org.nakhoda.node.image;

import java.util.Set;
import org.nakhoda.node.cri.v1.AuthConfig;

/**
 * One way to ask a registry.
 *
 * @param auth empty to ask as nobody
 * @param proofs by any of these a pod shows later that it could have pulled the image, too
 */
record Login(AuthConfig auth, Set<String> proofs) {
    /** The proof that every pod has. */
    static final String EVERYBODY = "everybody";

    static final Login ANONYMOUS = ofNode(AuthConfig.getDefaultInstance());

    static Login ofNode(AuthConfig auth) {
        return new Login(auth, Set.of(EVERYBODY));
    }

    @Override
    public String toString() {
        return "login of " + auth.getUsername();
    }
}
