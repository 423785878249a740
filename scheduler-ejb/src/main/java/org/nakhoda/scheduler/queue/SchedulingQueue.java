package org.nakhoda.scheduler.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.snapshot.PodInfo;

/**
 * The scheduling queue. A pod is in one place at a time:
 *
 * <pre>
 *   add ──> READY ──take──> TRIED ──placed──> BINDING ──> gone: bound, or removed
 *    │       ^  ^            │  │                │
 *    │       │  └─ back-off over, or nobody else is ready ── BACKING OFF <── retry
 *    │       │               │  └── rejected while something changed ──┘ ^
 *    v       │               v                                           │
 *   HELD ─ add, or flush  WAITING (rejected) ── event that may help ─────┘
 * </pre>
 *
 * <p>An event that comes while a pod is being tried is remembered until that attempt ends, so that none is missed
 * between the snapshot and the rejection. Safe for use by several threads; the {@link Rules} are asked under the lock.
 */
public final class SchedulingQueue {
    private static final Duration MAX_UNSCHEDULABLE = Duration.ofMinutes(5);
    private static final int NAMED = 3;

    /** What the plugins say. Pure. */
    public interface Rules {
        boolean holdsBack(PodInfo pod);

        /** The same for all pods of one profile that the same plugins have rejected. */
        Set<ClusterEvent.Kind> wakesOn(QueuedPod rejected);

        boolean mayHelp(ClusterEvent event, QueuedPod rejected);
    }

    private static final String ATTEMPT_FAILED = "ScheduleAttemptFailure";

    private enum State {
        READY,
        BACKING_OFF,
        WAITING,
        HELD,
        TRIED,
        BINDING
    }

    /** @param first when the first attempt to schedule a pod began */
    public record Attempts(int count, Instant first) {}

    /** The pods in each of kube-scheduler's queues. */
    public record Sizes(int active, int backoff, int unschedulable, int gated) {}

    private record Entry(State state, QueuedPod queued) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final InstantSource clock;
    private final Rules rules;
    private final Duration firstBackoff;
    private final Duration longestBackoff;
    private volatile BiConsumer<String, String> arrivals = (queue, event) -> {};

    /** Where each known pod is, by uid. */
    @GuardedBy("lock")
    private final Map<String, Entry> entries = new HashMap<>();

    @GuardedBy("lock")
    private final NavigableSet<QueuedPod> ready = new TreeSet<>(QueuedPod.ORDER);

    @GuardedBy("lock")
    private final NavigableSet<QueuedPod> backingOff =
            new TreeSet<>(Comparator.comparing(this::endOfBackoff).thenComparing(QueuedPod::uid));

    /** Those of them that back off after a rejection. After an error a pod sits its time out: the API server may be in trouble. */
    @GuardedBy("lock")
    private final NavigableSet<QueuedPod> woken = new TreeSet<>(QueuedPod.ORDER);

    @GuardedBy("lock")
    private final UnschedulablePods waiting = new UnschedulablePods();

    /** What has happened since each attempt began that is going on. */
    @GuardedBy("lock")
    private final Map<String, List<ClusterEvent>> missed = new HashMap<>();

    @GuardedBy("lock")
    private final Map<String, Attempts> attempts = new HashMap<>();

    public SchedulingQueue(InstantSource clock, Rules rules, Duration firstBackoff, Duration longestBackoff) {
        this.clock = clock;
        this.rules = rules;
        this.firstBackoff = firstBackoff;
        this.longestBackoff = longestBackoff;
    }

    /** Sets who is told the queue and the event, by kube-scheduler's names, whenever a pod enters a queue. */
    public void onArrival(BiConsumer<String, String> listener) {
        arrivals = listener;
    }

    /** Takes in a new pod, or the new state of a known one; a change in what it asks for is a reason to try it again. */
    public void add(PodInfo pod) {
        lock.lock();
        try {
            Entry entry = entries.get(pod.uid());
            if (entry == null) {
                enqueueLocked(new QueuedPod(pod, clock.instant(), 0, 0, Set.of()), "UnschedulablePodAdd");
            } else if (!entry.queued().pod().equals(pod)) {
                QueuedPod newer = entry.queued().withPod(pod);
                switch (entry.state()) {
                    case TRIED -> entries.put(pod.uid(), new Entry(State.TRIED, newer));
                    case BINDING, BACKING_OFF -> moveLocked(entry.state(), newer);
                    case READY, WAITING, HELD -> enqueueLocked(newer, "UnschedulablePodUpdate");
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Forgets a pod: it was bound or deleted. */
    public void remove(String uid) {
        lock.lock();
        try {
            takeOutLocked(uid);
            attempts.remove(uid);
        } finally {
            lock.unlock();
        }
    }

    /** The next pod to try; waits up to {@code longest}. Whoever takes it answers with one of the next three methods. */
    public Optional<PodInfo> take(Duration longest) throws InterruptedException {
        long left = longest.toNanos();
        lock.lockInterruptibly();
        try {
            while (true) {
                Instant now = clock.instant();
                flushBackoffLocked(now);
                NavigableSet<QueuedPod> from = ready.isEmpty() ? woken : ready;
                if (!from.isEmpty()) {
                    QueuedPod next = from.first();
                    moveLocked(State.TRIED, next);
                    attempts.merge(
                            next.uid(),
                            new Attempts(1, now),
                            (before, one) -> new Attempts(before.count + 1, before.first));
                    return Optional.of(next.pod());
                }
                if (left <= 0) {
                    return Optional.empty();
                }
                long wait = backingOff.isEmpty()
                        ? left
                        : Math.min(
                                left,
                                Duration.between(now, endOfBackoff(backingOff.first()))
                                        .toNanos());
                left -= wait - Math.max(0, changed.awaitNanos(wait));
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * The attempt has found a node.
     *
     * @return false if the pod was removed meanwhile
     */
    public boolean placed(PodInfo tried) {
        lock.lock();
        try {
            Entry entry = entries.get(tried.uid());
            if (entry != null) {
                moveLocked(State.BINDING, entry.queued());
            }
            return entry != null;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The attempt found no node. The pod waits until something changes that may help it.
     *
     * @return empty if the pod was removed meanwhile
     */
    public Optional<RequeuePosition> rejected(PodInfo tried, Set<String> plugins) {
        lock.lock();
        try {
            Entry entry = entries.get(tried.uid());
            if (entry == null || entry.state() != State.TRIED) {
                return Optional.empty();
            }
            QueuedPod rejected = entry.queued().rejected(plugins, clock.instant());
            RequeuePosition standing = new RequeuePosition(
                    rejected.refusals(),
                    ready.size(),
                    ready.stream()
                            .limit(NAMED)
                            .map(queued -> queued.pod().toString())
                            .toList(),
                    waiting.size() + woken.size(),
                    endOfBackoff(rejected),
                    rejected.queuedAt().plus(MAX_UNSCHEDULABLE));
            Set<ClusterEvent.Kind> heeded = rules.wakesOn(rejected);
            boolean outdated = !rejected.pod().equals(tried)
                    || missed.get(tried.uid()).stream()
                            .anyMatch(event -> heeded.contains(event.kind()) && rules.mayHelp(event, rejected));
            arriveLocked(outdated ? State.BACKING_OFF : State.WAITING, rejected, ATTEMPT_FAILED);
            return Optional.of(standing);
        } finally {
            lock.unlock();
        }
    }

    /** The attempt or the binding went wrong for a reason that is not the cluster's state: try again after a while. */
    public void retry(PodInfo pod) {
        backOff(pod, State.TRIED);
    }

    /** What a rejected pod waits for will not come by itself: the same, unless it has been woken meanwhile. */
    public void disappoint(PodInfo pod) {
        backOff(pod, State.WAITING);
    }

    private void backOff(PodInfo pod, State during) {
        lock.lock();
        try {
            Entry entry = entries.get(pod.uid());
            if (entry != null && (entry.state() == during || during == State.TRIED && entry.state() == State.BINDING)) {
                arriveLocked(State.BACKING_OFF, entry.queued().failed(clock.instant()), ATTEMPT_FAILED);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the waiting pods that an event may help. */
    public void wake(ClusterEvent event) {
        lock.lock();
        try {
            for (List<ClusterEvent> events : missed.values()) {
                events.add(event);
            }
            for (QueuedPod helped : waiting.helpedBy(event, rules)) {
                arriveLocked(State.BACKING_OFF, helped, event.kind().metricLabel());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Requeues the pods that have waited five minutes for an event, in case one that would have helped was not recognised. */
    public void flushUnschedulable() {
        lock.lock();
        try {
            Instant now = clock.instant();
            while (waiting.longest() != null
                    && !waiting.longest().queuedAt().plus(MAX_UNSCHEDULABLE).isAfter(now)) {
                enqueueLocked(waiting.longest(), "UnschedulableTimeout");
            }
        } finally {
            lock.unlock();
        }
    }

    /** Those that have no node, are not about to get one and are not held back; in the order of their turns. */
    public List<PodInfo> pending() {
        lock.lock();
        try {
            return entries.values().stream()
                    .filter(entry -> entry.state() != State.BINDING && entry.state() != State.HELD)
                    .map(Entry::queued)
                    .sorted(QueuedPod.ORDER)
                    .map(QueuedPod::pod)
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Empty if the pod was removed, or has not been tried. */
    public Optional<Attempts> attempts(String uid) {
        lock.lock();
        try {
            return Optional.ofNullable(attempts.get(uid));
        } finally {
            lock.unlock();
        }
    }

    public Sizes sizes() {
        lock.lock();
        try {
            long gated = entries.values().stream()
                    .filter(entry -> entry.state() == State.HELD)
                    .count();
            return new Sizes(ready.size(), backingOff.size(), waiting.size(), (int) gated);
        } finally {
            lock.unlock();
        }
    }

    /** Whether the pod was added, and not removed. */
    public boolean has(String uid) {
        lock.lock();
        try {
            return entries.containsKey(uid);
        } finally {
            lock.unlock();
        }
    }

    private Instant endOfBackoff(QueuedPod queued) {
        int times = queued.errors() > 0 ? queued.errors() : queued.refusals();
        Duration doubled = firstBackoff.multipliedBy(1L << Math.min(20, Math.max(0, times - 1)));
        return queued.queuedAt().plus(doubled.compareTo(longestBackoff) > 0 ? longestBackoff : doubled);
    }

    @GuardedBy("lock")
    private void enqueueLocked(QueuedPod queued, String event) {
        arriveLocked(rules.holdsBack(queued.pod()) ? State.HELD : State.READY, queued, event);
    }

    @GuardedBy("lock")
    private void arriveLocked(State state, QueuedPod queued, String event) {
        Entry before = entries.get(queued.uid());
        moveLocked(state, queued);
        if (before == null || before.state() != state) {
            arrivals.accept(
                    switch (state) {
                        case READY -> "active";
                        case BACKING_OFF -> "backoff";
                        default -> "unschedulable";
                    },
                    event);
        }
    }

    @GuardedBy("lock")
    private void moveLocked(State state, QueuedPod queued) {
        takeOutLocked(queued.uid());
        entries.put(queued.uid(), new Entry(state, queued));
        switch (state) {
            case READY -> ready.add(queued);
            case BACKING_OFF -> {
                backingOff.add(queued);
                if (queued.errors() == 0) {
                    woken.add(queued);
                }
            }
            case WAITING -> waiting.put(queued);
            case TRIED -> missed.put(queued.uid(), new ArrayList<>());
            case HELD, BINDING -> {}
        }
        if (state == State.READY || state == State.BACKING_OFF) {
            changed.signal();
        }
    }

    @GuardedBy("lock")
    private void takeOutLocked(String uid) {
        Entry entry = entries.remove(uid);
        if (entry == null) {
            return;
        }
        switch (entry.state()) {
            case READY -> ready.remove(entry.queued());
            case BACKING_OFF -> {
                backingOff.remove(entry.queued());
                woken.remove(entry.queued());
            }
            case WAITING -> waiting.remove(entry.queued());
            case TRIED -> missed.remove(uid);
            case HELD, BINDING -> {}
        }
    }

    @GuardedBy("lock")
    private void flushBackoffLocked(Instant now) {
        while (!backingOff.isEmpty() && !endOfBackoff(backingOff.first()).isAfter(now)) {
            enqueueLocked(backingOff.first(), "BackoffComplete");
        }
    }
}
