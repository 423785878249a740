package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** Holds a new pod back until the cluster's NetworkPolicies apply to it. */
public interface NetworkPolicyGate {
    /** For a node whose network enforces policies itself. */
    NetworkPolicyGate ELSEWHERE = new NetworkPolicyGate() {
        @Override
        public boolean isInForce(Pod pod, List<String> addresses) {
            return true;
        }

        @Override
        public void forget(String uid) {}
    };

    /** Whether all that policies say about a pod holds for these addresses. */
    boolean isInForce(Pod pod, List<String> addresses);

    /** The pod's addresses may be another's from now on. */
    void forget(String uid);
}
