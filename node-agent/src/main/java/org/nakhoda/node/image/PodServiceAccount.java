package org.nakhoda.node.image;

import java.util.Map;

/** A pod's service account, as credential providers are told of it. */
record PodServiceAccount(String namespace, String name, String uid, Map<String, String> annotations) {
    /** See {@link RegistryCredential#proofs}. */
    String proof() {
        return "account " + namespace + "/" + name + " " + uid;
    }
}
