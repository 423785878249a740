package org.nakhoda.scheduler.cycle;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.nakhoda.api.schedulerconfig.SchedulerConfiguration;
import org.nakhoda.scheduler.framework.ClusterEvent.OfPod;
import org.nakhoda.scheduler.framework.Decision;
import org.nakhoda.scheduler.framework.WayOut;
import org.nakhoda.scheduler.profile.Profile;
import org.nakhoda.scheduler.profile.Profiles;
import org.nakhoda.scheduler.profile.Surroundings;
import org.nakhoda.scheduler.queue.SchedulingQueue;
import org.nakhoda.scheduler.queue.Standing;
import org.nakhoda.scheduler.snapshot.ClusterCache;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Places pods. Informers tell its {@link #sightings} what is there; one thread calls {@link #scheduleOne} again and again; bindings
 * and evictions run on an executor while the next decision is made over a snapshot that counts them already.
 */
public final class Scheduler {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    private final ClusterCache cache = new ClusterCache();
    private final Profiles profiles;
    private final SchedulingQueue queue;
    private final Sightings sightings;
    private final Bindings bindings;
    private final Reporter reporter;
    private final Disruptions disruptions;
    private final Executor writes;

    /** Where the next search begins. */
    private int position;

    public Scheduler(
            SchedulerConfiguration configuration,
            Surroundings around,
            Reporter reporter,
            Disruptions disruptions,
            Executor writes,
            InstantSource clock) {
        this.profiles = new Profiles(configuration, around);
        this.queue = new SchedulingQueue(clock, profiles, configuration.firstBackoff(), configuration.longestBackoff());
        this.sightings = new Sightings(cache, queue, profiles);
        this.bindings = new Bindings(cache, queue, reporter, writes);
        this.reporter = reporter;
        this.disruptions = disruptions;
        this.writes = writes;
    }

    public Sightings sightings() {
        return sightings;
    }

    /** The cluster as it is known now, to be changed at will. */
    public ClusterCache copyOfCluster() {
        return cache.copy();
    }

    /** The pods that wait for a node, in the order of their turns. */
    public List<PodInfo> pending() {
        return queue.pending();
    }

    /**
     * Tries the next pod, if one is ready within {@code longest}.
     *
     * @return whether one was
     */
    public boolean scheduleOne(Duration longest) throws InterruptedException {
        Optional<PodInfo> next = queue.take(longest);
        next.ifPresent(this::schedule);
        return next.isPresent();
    }

    private void schedule(PodInfo pod) {
        Snapshot snapshot = cache.snapshot();
        Profile profile = profiles.of(pod);
        Decision decision;
        try {
            decision = profile.framework().decide(pod, snapshot, position);
        } catch (RuntimeException e) {
            LOG.warn("no decision about pod {}", pod, e);
            queue.retry(pod);
            reporter.failed(pod, String.valueOf(e.getMessage()));
            return;
        }
        if (decision instanceof Decision.Placed placed) {
            position = (position + placed.feasible() + placed.rejections().size()) % placed.nodeCount();
            bindings.begin(pod, placed, profile.binders());
            if (snapshot.nominations()
                    .of(pod)
                    .filter(node -> !node.equals(placed.node()))
                    .isPresent()) {
                queue.wake(OfPod.freed(pod));
            }
        } else {
            refuse(pod, (Decision.Unschedulable) decision, snapshot);
        }
    }

    private void refuse(PodInfo pod, Decision.Unschedulable decision, Snapshot snapshot) {
        Set<String> plugins = decision.plugins();
        Optional<String> before = snapshot.nominations().of(pod);
        Optional<String> nominated = decision.wayOut() instanceof WayOut.Preemption preemption
                ? Optional.of(preemption.node())
                : before.filter(node -> !(decision.wayOut() instanceof WayOut.None none) || none.keepsNomination());
        // before the queue is asked whether the pod is still there, as for a binding
        nominated.ifPresentOrElse(node -> cache.nominate(pod, node), () -> cache.withdraw(pod.uid()));
        Optional<Standing> standing = queue.rejected(pod, plugins);
        if (standing.isEmpty()) {
            cache.withdraw(pod.uid());
            return;
        }
        reporter.unschedulable(pod, decision, nominated, standing.get(), profiles.wakesOn(pod, plugins));
        if (before.isPresent() && !before.equals(nominated)) {
            queue.wake(OfPod.freed(pod));
        }
        if (decision.wayOut() instanceof WayOut.Preemption preemption) {
            preempt(pod, preemption, snapshot);
        } else if (decision.wayOut() instanceof WayOut.Deallocation deallocation) {
            writes.execute(() -> disrupt(pod, () -> disruptions.deallocate(deallocation.claim()), () -> {}));
        }
    }

    private void preempt(PodInfo pod, WayOut.Preemption preemption, Snapshot snapshot) {
        for (PodInfo other : snapshot.nominations().on(preemption.node())) {
            if (other.priority() < pod.priority()) {
                cache.withdraw(other.uid());
                queue.wake(OfPod.freed(other));
            }
        }
        for (PodInfo victim : preemption.victims()) {
            if (victim.life() != PodInfo.Life.PREEMPTED) {
                cache.condemn(victim, true);
                writes.execute(() -> disrupt(
                        pod,
                        () -> disruptions.preempt(victim, pod, preemption.node()),
                        () -> cache.condemn(victim, false)));
            }
        }
    }

    private void disrupt(PodInfo pod, Runnable disruption, Runnable undo) {
        try {
            disruption.run();
        } catch (RuntimeException e) {
            LOG.warn("no room was made for pod {}; it is tried again: {}", pod, e.getMessage());
            undo.run();
            queue.disappoint(pod);
        }
    }
}
