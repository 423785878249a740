package org.nakhoda.scheduler.explain;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import org.nakhoda.scheduler.explain.SimulatedPlacement.Outcome;
import org.nakhoda.scheduler.framework.ExtensionPointTimer;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.profile.Profile;
import org.nakhoda.scheduler.profile.Profiles;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.SchedulerCache;

/** The scheduler's own decisions, one pod after the other, in a copy of the cluster that can be changed. Writes nothing. */
public final class SchedulingSimulation {
    private final SchedulerCache cluster;
    private final Profiles profiles;
    private final Function<PodInfo, Optional<Pod>> whole;
    private final List<SimulatedPlacement> outcomes = new ArrayList<>();
    private final Queue<SimulatedPod> queue = new PriorityQueue<>(
            Comparator.<SimulatedPod>comparingInt(one -> one.pod().priority())
                    .reversed()
                    .thenComparingInt(SimulatedPod::turn));
    private int turns;
    private int position;

    /** @param news whether it is worth telling that the pod waits */
    private record SimulatedPod(PodInfo pod, String from, boolean news, int turn) {}

    /**
     * @param profiles of its own, for plugins remember what they have promised
     * @param whole a pod as the API has it
     */
    public SchedulingSimulation(
            SchedulerCache cluster, List<PodInfo> pending, Profiles profiles, Function<PodInfo, Optional<Pod>> whole) {
        this.cluster = cluster;
        this.profiles = profiles;
        this.whole = whole;
        pending.stream()
                .filter(pod -> !cluster.isPlaced(pod.uid()))
                .forEach(pod -> queue.add(new SimulatedPod(pod, "", false, turns++)));
    }

    /** As {@code kubectl drain}: the pods of DaemonSets and static ones stay. */
    public void drain(String name) {
        NodeInfo node = node(name);
        cluster.setNode(node.facts().cordoned());
        node.pods().forEach(pod -> whole.apply(pod)
                .filter(found -> !SimulatedReplacementPods.belongsToNode(found))
                .ifPresent(found -> evict(pod, name, "")));
    }

    /** Its nodes are lost with all their pods. */
    public void removeZone(String zone) {
        List<NodeInfo> lost = cluster.snapshot().nodes().stream()
                .filter(node -> zone.equals(node.labels().get(NodeAttributes.ZONE)))
                .toList();
        if (lost.isEmpty()) {
            throw new NoSuchElementException("no node has the label " + NodeAttributes.ZONE + "=" + zone);
        }
        for (NodeInfo node : lost) {
            cluster.removeNode(node.name());
            node.pods().forEach(pod -> evict(pod, node.name(), ""));
        }
    }

    /** The new node is well and open, and has the daemons of the other. */
    public void addNodeLike(String name) {
        NodeInfo like = node(name);
        NodeAttributes added = like.facts().twin("(new node)");
        cluster.setNode(added);
        like.pods().stream()
                .flatMap(pod -> whole.apply(pod).stream())
                .filter(SimulatedReplacementPods::belongsToNode)
                .forEach(daemon -> cluster.assume(
                        PodInfo.of(SimulatedReplacementPods.like(
                                daemon, daemon.getMetadata().getName() + "-new")),
                        added.name()));
    }

    /** A pod is made. */
    public void add(Pod pod) {
        apply(pod, "");
    }

    /** A pod is deleted for good. */
    public void remove(Pod pod, String why) {
        String uid = pod.getMetadata().getUid();
        cluster.removePod(uid);
        queue.removeIf(one -> one.pod().uid().equals(uid));
        tell(
                Outcome.EVICTED,
                PodInfo.of(pod),
                Objects.requireNonNullElse(pod.getSpec().getNodeName(), ""),
                "",
                why);
    }

    /** Lets all pods that wait have their turn. */
    public List<SimulatedPlacement> run() {
        while (!queue.isEmpty()) {
            List<SimulatedPod> refused = new ArrayList<>();
            Map<String, String> reasons = new HashMap<>();
            boolean progress = false;
            for (SimulatedPod next = queue.poll(); next != null; next = queue.poll()) {
                Optional<String> why = place(next);
                if (why.isPresent()) {
                    refused.add(next);
                    reasons.put(next.pod().uid(), why.get());
                }
                // one that came later may be the company or the balance that an earlier one lacked
                progress |= why.isEmpty() && !refused.isEmpty();
            }
            if (progress) {
                queue.addAll(refused);
            } else {
                refused.stream()
                        .filter(SimulatedPod::news)
                        .forEach(one -> tell(
                                Outcome.WAITS,
                                one.pod(),
                                one.from(),
                                "",
                                reasons.get(one.pod().uid())));
            }
        }
        return outcomes;
    }

    /** @return why not */
    private Optional<String> place(SimulatedPod applicant) {
        PodInfo pod = applicant.pod();
        Profile profile = profiles.of(pod);
        SchedulingDecision decision =
                profile.framework().decide(pod, cluster.snapshot(), position, ExtensionPointTimer.NONE);
        if (decision instanceof SchedulingDecision.Unschedulable refused
                && refused.wayOut() instanceof PostFilterResult.Preemption preemption) {
            preemption.victims().forEach(victim -> evict(victim, preemption.node(), "preempted by " + pod));
            cluster.nominate(pod, preemption.node());
            decision = profile.framework().decide(pod, cluster.snapshot(), position, ExtensionPointTimer.NONE);
        }
        if (decision instanceof SchedulingDecision.Placed placed) {
            position += placed.feasible() + placed.rejections().size();
            cluster.assume(pod, placed.node());
            profile.binders().forEach(plugin -> plugin.reserve(pod, placed.on()));
            tell(applicant.from().isEmpty() ? Outcome.STARTS : Outcome.MOVES, pod, applicant.from(), placed.node(), "");
            return Optional.empty();
        }
        return Optional.of(((SchedulingDecision.Unschedulable) decision).message());
    }

    /** @param why empty where the change itself is the reason */
    private void evict(PodInfo pod, String node, String why) {
        cluster.removePod(pod.uid());
        if (pod.life() != PodInfo.LifecycleState.LIVING) {
            return;
        }
        Optional<Pod> renewed = whole.apply(pod).filter(SimulatedReplacementPods::isMadeAnew);
        if (renewed.isEmpty() || !why.isEmpty()) {
            tell(Outcome.EVICTED, pod, node, "", why.isEmpty() ? "no controller would recreate it" : why);
        }
        renewed.ifPresent(found -> apply(SimulatedReplacementPods.like(found, pod.name()), node));
    }

    private void apply(Pod pod, String from) {
        PodInfo info = PodInfo.of(pod);
        if (!profiles.serve(pod.getSpec())) {
            tell(
                    Outcome.WAITS,
                    info,
                    from,
                    "",
                    "it uses the scheduler " + pod.getSpec().getSchedulerName() + ", which is not simulated");
        } else if (profiles.holdsBack(info)) {
            tell(Outcome.WAITS, info, from, "", "it has scheduling gates");
        } else {
            queue.add(new SimulatedPod(info, from, true, turns++));
        }
    }

    private NodeInfo node(String name) {
        return cluster.snapshot()
                .node(name)
                .orElseThrow(() -> new NoSuchElementException("node " + name + " not found"));
    }

    private void tell(Outcome fate, PodInfo pod, String from, String to, String message) {
        outcomes.add(new SimulatedPlacement(fate, pod.namespace(), pod.name(), from, to, message));
    }
}
