package org.nakhoda.scheduler.snapshot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.scheduler.snapshot.NominatedPods.Nomination;

/**
 * What the scheduler knows of nodes and of the pods on them, kept up by informers and by its own decisions: a pod that
 * was given a node but whose binding has not come back yet is <em>assumed</em> to be there, so that the next decision
 * counts it. A confirmed binding replaces the assumption; {@link #forget} takes it back.
 *
 * <p>Safe for use by several threads. A snapshot rebuilds only the nodes that changed since the last one.
 */
public final class SchedulerCache {
    private final Object lock = new Object();
    private final Map<PodSelector, PodSelector> selections = new ConcurrentHashMap<>();

    @GuardedBy("lock")
    private final Map<String, NodeAttributes> nodes = new TreeMap<>();

    /** Every pod that takes room on a node, by uid. */
    @GuardedBy("lock")
    private final Map<String, AssignedPod> pods = new HashMap<>();

    /** The same by node, also by one that is not known. */
    @GuardedBy("lock")
    private final Map<String, Map<String, PodInfo>> podsByNode = new HashMap<>();

    /** Victims whose deletion the API may not show yet. */
    @GuardedBy("lock")
    private final Set<String> condemned = new HashSet<>();

    @GuardedBy("lock")
    private final Map<String, Nomination> nominated = new HashMap<>();

    @GuardedBy("lock")
    private final Map<String, Map<String, String>> namespaces = new HashMap<>();

    @GuardedBy("lock")
    private int podsWithTerms;

    @GuardedBy("lock")
    private final SnapshotParts built = new SnapshotParts();

    /** @param assumed whether the API has yet to confirm it */
    public record AssignedPod(PodInfo pod, String node, boolean assumed) {}

    /** The parts of the last snapshot; null where one is out of date. */
    private static final class SnapshotParts {
        private NodeOrderAndImageIndex order;
        private NodeInfo[] nodes = new NodeInfo[0];
        private final Set<String> changedNodes = new HashSet<>();
        private Map<String, Map<String, String>> namespaces;
        private NominatedPods nominations;
    }

    /** One that goes its own way from here on. */
    public SchedulerCache copy() {
        List<NodeAttributes> theNodes;
        List<AssignedPod> thePods;
        List<Nomination> theNominated;
        Map<String, Map<String, String>> theNamespaces;
        synchronized (lock) {
            theNodes = List.copyOf(nodes.values());
            thePods = List.copyOf(pods.values());
            theNominated = List.copyOf(nominated.values());
            theNamespaces = Map.copyOf(namespaces);
        }
        SchedulerCache copy = new SchedulerCache();
        theNodes.forEach(copy::setNode);
        thePods.forEach(placed -> copy.assume(placed.pod(), placed.node()));
        theNominated.forEach(one -> copy.nominate(one.pod(), one.node()));
        theNamespaces.forEach(copy::setNamespace);
        return copy;
    }

    /** @return what was known of it */
    public Optional<NodeAttributes> setNode(NodeAttributes node) {
        synchronized (lock) {
            NodeAttributes before = nodes.put(node.name(), node);
            if (before == null || !NodeOrderAndImageIndex.outlives(before, node)) {
                built.order = null;
            }
            if (!node.equals(before)) {
                built.changedNodes.add(node.name());
            }
            return Optional.ofNullable(before);
        }
    }

    public void removeNode(String name) {
        synchronized (lock) {
            nodes.remove(name);
            built.changedNodes.remove(name);
            built.order = null;
        }
    }

    /** @param labels empty for one that is gone */
    public void setNamespace(String name, Map<String, String> labels) {
        synchronized (lock) {
            namespaces.compute(name, (key, before) -> labels.isEmpty() ? null : Map.copyOf(labels));
            built.namespaces = null;
        }
    }

    /**
     * Takes note of a pod that the API shows on a node.
     *
     * @return as what it took room before
     */
    public Optional<AssignedPod> setPod(PodInfo pod) {
        synchronized (lock) {
            return placeLocked(new AssignedPod(pod, pod.nodeName(), false));
        }
    }

    /** Counts a pod on a node before the API has confirmed it, unless that has shown it on one. */
    public void assume(PodInfo pod, String node) {
        synchronized (lock) {
            AssignedPod known = pods.get(pod.uid());
            if (known == null || known.assumed()) {
                placeLocked(new AssignedPod(pod, node, true));
            }
        }
    }

    /** @return as what it took room, or was promised some */
    public Optional<PodInfo> removePod(String uid) {
        synchronized (lock) {
            condemned.remove(uid);
            Optional<PodInfo> promised = withdrawLocked(uid);
            return takeOutLocked(uid).map(AssignedPod::pod).or(() -> promised);
        }
    }

    /** Takes an assumption back, unless it has been confirmed meanwhile. */
    public void forget(String uid) {
        synchronized (lock) {
            AssignedPod known = pods.get(uid);
            if (known != null && known.assumed()) {
                takeOutLocked(uid);
            }
        }
    }

    /** Whether this pod already has a room, confirmed or assumed. */
    public boolean isPlaced(String uid) {
        synchronized (lock) {
            return pods.containsKey(uid);
        }
    }

    /** Until the pod has a node, those of no higher priority leave it room on this one. */
    public void nominate(PodInfo pod, String node) {
        synchronized (lock) {
            nominated.put(pod.uid(), new Nomination(pod, node));
            built.nominations = null;
        }
    }

    /** @return the pod, if it was nominated */
    public Optional<PodInfo> withdraw(String uid) {
        synchronized (lock) {
            return withdrawLocked(uid);
        }
    }

    /** The pod counts as preempted from now on, or no longer. */
    public void condemn(PodInfo victim, boolean still) {
        synchronized (lock) {
            AssignedPod known = pods.get(victim.uid());
            if (known == null) {
                return;
            }
            if (still) {
                condemned.add(victim.uid());
            } else {
                condemned.remove(victim.uid());
            }
            placeLocked(new AssignedPod(known.pod().with(victim.life()), known.node(), known.assumed()));
        }
    }

    public Snapshot snapshot() {
        synchronized (lock) {
            if (built.order == null) {
                reorderLocked();
            }
            for (String name : built.changedNodes) {
                built.nodes[built.order.positions().get(name)] = new NodeInfo(
                        nodes.get(name), podsByNode.getOrDefault(name, Map.of()).values());
            }
            built.changedNodes.clear();
            if (built.namespaces == null) {
                built.namespaces = Map.copyOf(namespaces);
            }
            if (built.nominations == null) {
                built.nominations = new NominatedPods(nominated.values());
            }
            return new Snapshot(
                    built.nodes.clone(),
                    built.order,
                    built.namespaces,
                    built.nominations,
                    podsWithTerms > 0,
                    selections);
        }
    }

    /** Nodes that have not changed are moved, not built anew. */
    @GuardedBy("lock")
    private void reorderLocked() {
        built.order = NodeOrderAndImageIndex.of(nodes.values());
        NodeInfo[] before = built.nodes;
        built.nodes = new NodeInfo[nodes.size()];
        for (NodeInfo node : before) {
            Integer position = built.order.positions().get(node.name());
            if (position != null) {
                built.nodes[position] = node;
            }
        }
    }

    @GuardedBy("lock")
    private Optional<PodInfo> withdrawLocked(String uid) {
        Nomination gone = nominated.remove(uid);
        if (gone != null) {
            built.nominations = null;
        }
        return Optional.ofNullable(gone).map(Nomination::pod);
    }

    @GuardedBy("lock")
    private Optional<AssignedPod> placeLocked(AssignedPod shown) {
        String uid = shown.pod().uid();
        PodInfo pod = condemned.contains(uid) ? shown.pod().with(PodInfo.LifecycleState.PREEMPTED) : shown.pod();
        withdrawLocked(uid);
        Optional<AssignedPod> before = takeOutLocked(uid);
        pods.put(uid, new AssignedPod(pod, shown.node(), shown.assumed()));
        podsByNode.computeIfAbsent(shown.node(), node -> new HashMap<>()).put(uid, pod);
        podsWithTerms += pod.terms().isEmpty() ? 0 : 1;
        changedLocked(shown.node());
        return before;
    }

    @GuardedBy("lock")
    private Optional<AssignedPod> takeOutLocked(String uid) {
        AssignedPod placed = pods.remove(uid);
        if (placed != null) {
            Map<String, PodInfo> there = podsByNode.get(placed.node());
            there.remove(uid);
            if (there.isEmpty()) {
                podsByNode.remove(placed.node());
            }
            podsWithTerms -= placed.pod().terms().isEmpty() ? 0 : 1;
            changedLocked(placed.node());
        }
        return Optional.ofNullable(placed);
    }

    @GuardedBy("lock")
    private void changedLocked(String node) {
        if (nodes.containsKey(node)) {
            built.changedNodes.add(node);
        }
    }
}
