package org.nakhoda.scheduler.cycle;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.scheduler.framework.ClusterEvent.PodChanged;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.profile.PluginContext;
import org.nakhoda.scheduler.profile.Profile;
import org.nakhoda.scheduler.profile.Profiles;
import org.nakhoda.scheduler.queue.RequeuePosition;
import org.nakhoda.scheduler.queue.SchedulingQueue;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.SchedulerCache;
import org.nakhoda.scheduler.snapshot.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Places pods. Informers tell its {@link #sightings} what is there; one thread calls {@link #scheduleOne} again and again; bindings
 * and evictions run on an executor while the next decision is made over a snapshot that counts them already.
 */
public final class Scheduler {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    private final SchedulerCache cache = new SchedulerCache();
    private final Profiles profiles;
    private final SchedulingQueue queue;
    private final SchedulerEventHandlers sightings;
    private final BindingCycle bindings;
    private final SchedulingReporter reporter;
    private final Preemptor disruptions;
    private final Executor writes;
    private final SchedulerMetrics metrics;

    /** Where the next search begins. */
    private int position;

    public Scheduler(
            SchedulerConfiguration configuration,
            PluginContext around,
            SchedulingReporter reporter,
            Preemptor disruptions,
            Executor writes,
            SchedulerMetrics metrics,
            InstantSource clock) {
        this.profiles = new Profiles(configuration, around);
        this.queue = new SchedulingQueue(clock, profiles, configuration.firstBackoff(), configuration.longestBackoff());
        this.sightings = new SchedulerEventHandlers(cache, queue, profiles);
        this.bindings = new BindingCycle(cache, queue, reporter, writes, metrics);
        this.metrics = metrics;
        metrics.watch(queue);
        this.reporter = reporter;
        this.disruptions = disruptions;
        this.writes = writes;
    }

    public SchedulerEventHandlers sightings() {
        return sightings;
    }

    /** The cluster as it is known now, to be changed at will. */
    public SchedulerCache copyOfCluster() {
        return cache.copy();
    }

    /** The pods that wait for a node, in the order of their turns. */
    public List<PodInfo> pending() {
        return queue.pending();
    }

    /** Requeues the pods that have been unschedulable for too long. */
    public void retryUnschedulablePods() {
        queue.flushUnschedulable();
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
        long began = System.nanoTime();
        Snapshot snapshot = cache.snapshot();
        Profile profile = profiles.of(pod);
        SchedulingDecision decision;
        try {
            decision = profile.framework().decide(pod, snapshot, position, metrics.extensionPoints(pod));
        } catch (RuntimeException e) {
            LOG.warn("Failed to schedule pod {}", pod, e);
            metrics.attempted(pod, SchedulerMetrics.Result.ERROR, began);
            queue.retry(pod);
            reporter.failed(pod, String.valueOf(e.getMessage()));
            return;
        }
        metrics.decided(decision, began);
        if (decision instanceof SchedulingDecision.Placed placed) {
            position = (position + placed.feasible() + placed.rejections().size()) % placed.nodeCount();
            bindings.begin(pod, placed, profile.binders(), began);
            if (snapshot.nominations()
                    .of(pod)
                    .filter(node -> !node.equals(placed.node()))
                    .isPresent()) {
                queue.wake(PodChanged.freed(pod));
            }
        } else {
            metrics.attempted(pod, SchedulerMetrics.Result.UNSCHEDULABLE, began);
            refuse(pod, (SchedulingDecision.Unschedulable) decision, snapshot);
        }
    }

    private void refuse(PodInfo pod, SchedulingDecision.Unschedulable decision, Snapshot snapshot) {
        Set<String> plugins = decision.plugins();
        Optional<String> before = snapshot.nominations().of(pod);
        Optional<String> nominated = decision.wayOut() instanceof PostFilterResult.Preemption preemption
                ? Optional.of(preemption.node())
                : before.filter(
                        node -> !(decision.wayOut() instanceof PostFilterResult.None none) || none.keepsNomination());
        // before the queue is asked whether the pod is still there, as for a binding
        nominated.ifPresentOrElse(node -> cache.nominate(pod, node), () -> cache.withdraw(pod.uid()));
        Optional<RequeuePosition> standing = queue.rejected(pod, plugins);
        if (standing.isEmpty()) {
            cache.withdraw(pod.uid());
            return;
        }
        reporter.unschedulable(pod, decision, nominated, standing.get(), profiles.wakesOn(pod, plugins));
        if (before.isPresent() && !before.equals(nominated)) {
            queue.wake(PodChanged.freed(pod));
        }
        if (decision.wayOut() instanceof PostFilterResult.Preemption preemption) {
            preempt(pod, preemption, snapshot);
        } else if (decision.wayOut() instanceof PostFilterResult.Deallocation deallocation) {
            writes.execute(() -> disrupt(pod, () -> disruptions.deallocate(deallocation.claim()), () -> {}));
        }
    }

    private void preempt(PodInfo pod, PostFilterResult.Preemption preemption, Snapshot snapshot) {
        for (PodInfo other : snapshot.nominations().on(preemption.node())) {
            if (other.priority() < pod.priority()) {
                cache.withdraw(other.uid());
                queue.wake(PodChanged.freed(other));
            }
        }
        for (PodInfo victim : preemption.victims()) {
            if (victim.life() != PodInfo.LifecycleState.PREEMPTED) {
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
            LOG.warn("Preemption for pod {} failed, retrying: {}", pod, e.getMessage());
            undo.run();
            queue.disappoint(pod);
        }
    }
}
