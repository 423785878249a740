package org.nakhoda.node.policy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.net.IpAddress;

/**
 * The node's own pods as the runtime has them: it knows an address before any status shows it, and for as long as
 * the pod has it, though the pod's object may be gone. An address belongs to the pod that was told last.
 */
final class LocalPods {
    private final Object podsLock = new Object();

    @GuardedBy("podsLock")
    private final Map<String, NetworkPod> pods = new HashMap<>();

    /** Those for whose addresses the rules are in force. */
    @GuardedBy("podsLock")
    private final Set<String> covered = new HashSet<>();

    /** @return whether the pod or its address is new */
    boolean put(NetworkPod pod) {
        synchronized (podsLock) {
            NetworkPod known = pods.get(pod.uid());
            if (known != null && known.addresses().equals(pod.addresses())) {
                return false;
            }
            pods.values().removeIf(other -> !Collections.disjoint(other.addresses(), pod.addresses()));
            pods.put(pod.uid(), pod);
            covered.remove(pod.uid());
            return true;
        }
    }

    /** @return whether it was known */
    boolean remove(String uid) {
        synchronized (podsLock) {
            covered.remove(uid);
            return pods.remove(uid) != null;
        }
    }

    boolean isCovered(String uid) {
        synchronized (podsLock) {
            return covered.contains(uid);
        }
    }

    /** @return which pods are covered by rules made for these, and were not before */
    List<String> cover(Collection<NetworkPod> applied) {
        synchronized (podsLock) {
            List<String> fresh = new ArrayList<>();
            for (NetworkPod pod : applied) {
                NetworkPod known = pods.get(pod.uid());
                if (known != null && known.addresses().equals(pod.addresses()) && covered.add(pod.uid())) {
                    fresh.add(pod.uid());
                }
            }
            return fresh;
        }
    }

    /** The cluster's pods with what is known better here. Their labels are the cluster's, which may have changed. */
    List<NetworkPod> among(Collection<NetworkPod> cluster) {
        synchronized (podsLock) {
            Map<String, NetworkPod> own = new HashMap<>(pods);
            Set<IpAddress> taken = new HashSet<>();
            pods.values().forEach(pod -> taken.addAll(pod.addresses()));
            List<NetworkPod> all = new ArrayList<>();
            for (NetworkPod pod : cluster) {
                NetworkPod better = own.remove(pod.uid());
                if (better != null) {
                    all.add(pod.at(better.addresses()));
                } else if (Collections.disjoint(taken, pod.addresses())) {
                    all.add(pod);
                }
            }
            all.addAll(own.values());
            return all;
        }
    }
}
