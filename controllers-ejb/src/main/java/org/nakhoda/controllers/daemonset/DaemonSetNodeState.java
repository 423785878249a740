package org.nakhoda.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.pod.RequiredNodeAffinity;
import org.nakhoda.client.pod.Tolerations;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * A node as a DaemonSet sees it.
 *
 * @param runs whether a pod is to be there
 * @param stays whether a pod that is there may stay
 * @param pods the set's pods for this node, those that go among them until they have ended; the first is the one that counts
 */
record DaemonSetNodeState(String node, boolean runs, boolean stays, List<Pod> pods) {
    private static final Comparator<Pod> OLDEST_FIRST = Comparator.<Pod, Boolean>comparing(
                    pod -> !PodStatusAccessors.isScheduled(pod))
            .thenComparing(pod -> String.valueOf(pod.getMetadata().getCreationTimestamp()))
            .thenComparing(pod -> pod.getMetadata().getName());

    static DaemonSetNodeState of(DaemonSet set, Node node, List<Pod> pods) {
        PodSpec spec = set.getSpec().getTemplate().getSpec();
        String name = node.getMetadata().getName();
        Map<String, String> labels = node.getMetadata().getLabels();
        boolean chosen = (spec.getNodeName() == null
                        || spec.getNodeName().isEmpty()
                        || spec.getNodeName().equals(name))
                && RequiredNodeAffinity.allows(spec, name, labels == null ? Map.of() : labels);
        List<Toleration> tolerations = DaemonSetPodFactory.tolerations(spec);
        List<String> repelling = node.getSpec() == null
                ? List.of()
                : node.getSpec().getTaints().stream()
                        .filter(taint -> !Tolerations.tolerate(tolerations, taint))
                        .map(Taint::getEffect)
                        .filter(effect -> !Tolerations.PREFER_NO_SCHEDULE.equals(effect))
                        .toList();
        return new DaemonSetNodeState(
                name,
                chosen && repelling.isEmpty(),
                chosen && !repelling.contains(Tolerations.NO_EXECUTE),
                pods.stream()
                        .filter(pod -> !(PodStatusAccessors.isFinished(pod) && OwnerReferences.isTerminating(pod)))
                        .sorted(OLDEST_FIRST)
                        .toList());
    }

    /** Those that run or will run. */
    List<Pod> alive() {
        return pods.stream().filter(PodStatusAccessors::isActive).toList();
    }

    List<Pod> present() {
        return pods.stream().filter(pod -> !OwnerReferences.isTerminating(pod)).toList();
    }
}
