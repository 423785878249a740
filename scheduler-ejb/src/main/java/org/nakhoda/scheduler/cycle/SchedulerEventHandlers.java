package org.nakhoda.scheduler.cycle;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.ClusterEvent.Kind;
import org.nakhoda.scheduler.framework.ClusterEvent.PodChanged;
import org.nakhoda.scheduler.profile.Profiles;
import org.nakhoda.scheduler.queue.SchedulingQueue;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.SchedulerCache;

/** Brings what informers see into the cache and the queue, in this order, and says what has happened. */
public final class SchedulerEventHandlers {
    private final SchedulerCache cache;
    private final SchedulingQueue queue;
    private final Profiles profiles;

    SchedulerEventHandlers(SchedulerCache cache, SchedulingQueue queue, Profiles profiles) {
        this.cache = cache;
        this.queue = queue;
        this.profiles = profiles;
    }

    /** A pod was created or changed, or is there at the start. */
    public void podSeen(Pod pod) {
        String node = pod.getSpec().getNodeName();
        boolean waits = node == null || node.isEmpty();
        if (waits && !profiles.serve(pod.getSpec())) {
            return;
        }
        PodInfo info = PodInfo.of(pod);
        if (info.life() == PodInfo.LifecycleState.ENDED || waits && info.life() != PodInfo.LifecycleState.LIVING) {
            podGone(pod);
        } else if (waits) {
            String nominated = pod.getStatus() == null ? null : pod.getStatus().getNominatedNodeName();
            // an earlier scheduler has made room for it
            if (nominated != null && !nominated.isEmpty() && !queue.has(info.uid())) {
                cache.nominate(info, nominated);
            }
            queue.add(info);
        } else {
            bound(info);
        }
    }

    private void bound(PodInfo pod) {
        queue.remove(pod.uid());
        Optional<PodInfo> promised = cache.withdraw(pod.uid());
        Optional<SchedulerCache.AssignedPod> before = cache.setPod(pod);
        promised.ifPresent(nominee -> queue.wake(PodChanged.freed(nominee)));
        if (before.isEmpty() || !before.get().node().equals(pod.nodeName())) {
            before.ifPresent(elsewhere -> queue.wake(PodChanged.freed(elsewhere.pod())));
            queue.wake(new PodChanged(Kind.POD_PLACED, List.of(pod)));
            return;
        }
        PodInfo known = before.get().pod();
        if (known.requests()
                .amounts()
                .anyMatch(had -> had.units() > pod.requests().of(had.resource()))) {
            queue.wake(PodChanged.freed(known));
        }
        if (!known.labels().equals(pod.labels()) || known.life() != pod.life()) {
            queue.wake(new PodChanged(Kind.POD_CHANGED, List.of(known, pod)));
        }
    }

    public void podGone(Pod pod) {
        queue.remove(pod.getMetadata().getUid());
        cache.removePod(pod.getMetadata().getUid()).ifPresent(gone -> queue.wake(PodChanged.freed(gone)));
    }

    public void nodeSeen(Node node) {
        NodeAttributes facts = NodeAttributes.of(node);
        Optional<NodeAttributes> before = cache.setNode(facts);
        if (!before.equals(Optional.of(facts))) {
            queue.wake(new ClusterEvent.NodeChanged(before, facts));
        }
    }

    public void nodeGone(Node node) {
        cache.removeNode(node.getMetadata().getName());
        queue.wake(new ClusterEvent.Other(Kind.NODE_GONE));
    }

    /** @param labels empty for one that is gone */
    public void namespaceSeen(String name, Map<String, String> labels) {
        cache.setNamespace(name, labels);
        queue.wake(new ClusterEvent.Other(Kind.NAMESPACE));
    }

    /** Something changed that plugins look up themselves. */
    public void changed(ClusterEvent event) {
        queue.wake(event);
    }
}
