package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.pod.RequiredNodeAffinity;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.PodSelector;
import org.nakhoda.scheduler.snapshot.Snapshot;

/**
 * One topology spread constraint of a pod.
 *
 * @param pods those that are counted: of the pod's namespace, and not terminating
 * @param byAffinity whether nodes that the pod's own affinity rules out are left out of the count
 * @param byTaints the same for nodes whose taints it does not tolerate
 */
record SpreadConstraint(
        String key, int maxSkew, int minDomains, PodSelector pods, boolean byAffinity, boolean byTaints) {
    static SpreadConstraint of(
            TopologySpreadConstraint stated, LabelSelector selector, PodInfo pod, Snapshot snapshot) {
        Map<String, String> own = new HashMap<>(pod.labels());
        own.keySet().retainAll(stated.getMatchLabelKeys());
        LabelSelector labels = own.isEmpty() ? selector : PodSelector.both(selector, LabelSelector.ofLabels(own));
        return new SpreadConstraint(
                stated.getTopologyKey(),
                stated.getMaxSkew(),
                Objects.requireNonNullElse(stated.getMinDomains(), 1),
                snapshot.shared(new PodSelector(Optional.of(Set.of(pod.namespace())), labels, false)),
                !"Ignore".equals(stated.getNodeAffinityPolicy()) && NodeAffinity.isChoosy(pod.spec()),
                "Honor".equals(stated.getNodeTaintsPolicy()));
    }

    boolean includes(NodeInfo node, PodInfo pod) {
        return (!byAffinity || RequiredNodeAffinity.allows(pod.spec(), node.name(), node.labels()))
                && (!byTaints || TaintToleration.admits(node.facts(), pod));
    }

    /** Kubernetes counts no pod for a selector that asks for nothing. */
    int count(NodeInfo node) {
        return pods.labels().isEverything() ? 0 : node.count(pods);
    }

    static boolean hasAllKeys(NodeInfo node, List<SpreadConstraint> spreads) {
        for (int i = 0; i < spreads.size(); i++) {
            if (!node.labels().containsKey(spreads.get(i).key)) {
                return false;
            }
        }
        return true;
    }
}
