package org.nakhoda.node.image;

import java.util.Map;

/** A pod's service account, as credential providers are told of it. */
record PodAccount(String namespace, String name, String uid, Map<String, String> annotations) {
    /** See {@link Login#proofs}. */
    String proof() {
        return "account " + namespace + "/" + name + " " + uid;
    }
}
