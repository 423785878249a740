package org.nakhoda.client.reconcile;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.queue.DelayScheduler;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.write.WriteErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one reconciler over the keys of its sources while it is to run. It borrows a thread of the executor only while
 * there is something to do, and no more than {@code workers} at a time.
 *
 * <pre>
 *            start                 sources synced, nothing in flight
 *   STOPPED --------> STARTING ------------------------------------------> RUNNING
 *      ^                 |                                                   |
 *      +------ stop -----+------------------------ stop --------------------+
 * </pre>
 *
 * {@code start} and {@code stop} never wait and may be repeated at will, as leadership comes and goes. Each start begins
 * with every key that the sources know. Work that is in flight at a stop may finish (its writes are fenced where it
 * matters); a start waits for it, so that no key is ever worked on twice at a time. The first start learns the keys as the
 * sources do, which costs no walk over what they hold; they wait until everything is known.
 */
public final class ControllerRunner<K> {
    /** Where a runner is in its life. */
    public enum State {
        STOPPED,
        STARTING,
        RUNNING
    }

    /** One pass over a controller's primary objects, in steps. It ends early if the runner is not running. Not thread-safe. */
    public interface Resync {
        /**
         * Queues the keys of the next {@code limit} objects, behind the keys of changes.
         *
         * @return false if the pass is complete
         */
        boolean advance(int limit);
    }

    private static final Logger LOG = LoggerFactory.getLogger(ControllerRunner.class);

    /** After so many keys a worker gives its thread back once, so that controllers can share few threads. */
    private static final int KEYS_PER_BATCH = 64;

    private final ReentrantLock stateLock = new ReentrantLock();
    private final String name;
    private final Reconciler<K> reconciler;
    private final List<KeySource<K>> sources;
    private final Set<KeySource<K>> batched;
    private final int workers;
    private final Executor executor;
    private final BiConsumer<Duration, Runnable> timer;
    private final Supplier<WorkQueue<K>> queues;
    private final ReconcileObserver observer;

    @GuardedBy("stateLock")
    private State state = State.STOPPED;

    /** Replaced by each start; a closed one belongs to the past. */
    @GuardedBy("stateLock")
    private WorkQueue<K> queue;

    @GuardedBy("stateLock")
    private boolean sourcesSynced;

    @GuardedBy("stateLock")
    private boolean subscribed;

    /** Whether all keys must be listed again, because changes were dropped while the runner was stopped. */
    @GuardedBy("stateLock")
    private boolean relistDue;

    @GuardedBy("stateLock")
    private int activeWorkers;

    @GuardedBy("stateLock")
    private long wakeAtNanos = Long.MAX_VALUE;

    private ControllerRunner(Builder<K> builder) {
        name = builder.name;
        reconciler = builder.reconciler;
        sources = List.copyOf(builder.sources);
        batched = Set.copyOf(builder.batched);
        workers = builder.workers;
        executor = builder.executor;
        timer = builder.timer != null ? builder.timer : jdkTimer(executor);
        queues = builder.queues;
        observer = builder.observer;
    }

    /** Runs a task on the executor after a delay, with the JDK's own timer thread. */
    private static BiConsumer<Duration, Runnable> jdkTimer(Executor executor) {
        return (delay, task) -> DelayScheduler.after(delay, executor, task);
    }

    public static <K> Builder<K> named(String name, Reconciler<K> reconciler, Executor executor) {
        return new Builder<>(name, reconciler, executor);
    }

    public String name() {
        return name;
    }

    public State state() {
        stateLock.lock();
        try {
            return state;
        } finally {
            stateLock.unlock();
        }
    }

    /** Begins to work once the sources are synced. Without effect unless stopped. */
    public void start() {
        boolean first;
        stateLock.lock();
        try {
            if (state != State.STOPPED) {
                return;
            }
            state = State.STARTING;
            queue = queues.get();
            queue.listen(observer.queueListener(name));
            first = !subscribed;
            subscribed = true;
            relistDue = !first;
        } finally {
            stateLock.unlock();
        }
        if (first) {
            Consumer<K> batching = batchingSink();
            sources.forEach(source -> source.subscribe(batched.contains(source) ? batching : this::add));
        }
        CompletableFuture.allOf(sources.stream()
                        .map(source -> source.synced().toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .thenRun(() -> {
                    stateLock.lock();
                    try {
                        sourcesSynced = true;
                    } finally {
                        stateLock.unlock();
                    }
                    runIfPossible();
                });
    }

    /** Hands out no more keys and forgets those that wait. Without effect when stopped. */
    public void stop() {
        stateLock.lock();
        try {
            if (state != State.STOPPED) {
                queue.close();
            }
            if (state == State.RUNNING) {
                LOG.info("Controller {} stopped", name);
            }
            state = State.STOPPED;
        } finally {
            stateLock.unlock();
        }
    }

    /** Adds a key by hand, as a timer or another controller may. Without effect when stopped. */
    public void add(K key) {
        enqueue(key, WorkQueue.Priority.NORMAL);
    }

    /** Queues the keys of all primary objects at once, behind the keys of changes. Without effect unless running. */
    public void enqueueAll() {
        resync().advance(Integer.MAX_VALUE);
    }

    /** Starts a pass over the primary objects, which are those of the first key source. */
    public Resync resync() {
        Iterator<List<K>> objects = sources.get(0).byObject().iterator();
        return limit -> {
            for (int i = 0; i < limit; i++) {
                if (state() != State.RUNNING || !objects.hasNext()) {
                    return false;
                }
                objects.next().forEach(key -> enqueue(key, WorkQueue.Priority.LOW));
            }
            return true;
        };
    }

    private void runIfPossible() {
        WorkQueue<K> current;
        boolean relist;
        stateLock.lock();
        try {
            if (state != State.STARTING || !sourcesSynced || activeWorkers > 0) {
                return;
            }
            current = queue;
            relist = relistDue;
            wakeAtNanos = Long.MAX_VALUE;
            state = State.RUNNING;
            LOG.info("Controller {} started", name);
        } finally {
            stateLock.unlock();
        }
        if (relist) {
            // behind whatever has just changed
            sources.forEach(source -> source.all().forEach(key -> enqueue(key, WorkQueue.Priority.LOW)));
        }
        for (int i = Math.min(workers, current.depth()); i > 0; i--) {
            dispatch(current);
        }
    }

    private Consumer<K> batchingSink() {
        BatchingDelay delay = new BatchingDelay();
        return key -> enqueue(current -> current.addAfter(key, delay.next(System.nanoTime())));
    }

    private void enqueue(K key, WorkQueue.Priority priority) {
        enqueue(current -> current.add(key, priority));
    }

    private void enqueue(Consumer<WorkQueue<K>> adding) {
        WorkQueue<K> current;
        stateLock.lock();
        try {
            if (state == State.STOPPED) {
                return;
            }
            current = queue;
        } finally {
            stateLock.unlock();
        }
        adding.accept(current);
        dispatch(current);
    }

    /** Starts another worker if a key is ready and the limit allows it, or sets the alarm. */
    private void dispatch(WorkQueue<K> current) {
        Optional<Duration> due = current.untilNextDue();
        if (due.isEmpty()) {
            return;
        }
        boolean startWorker = false;
        long at = System.nanoTime() + due.get().toNanos();
        stateLock.lock();
        try {
            if (state != State.RUNNING || queue != current) {
                return;
            }
            if (due.get().isZero()) {
                startWorker = activeWorkers < workers;
                if (startWorker) {
                    activeWorkers++;
                }
            } else {
                if (wakeAtNanos != Long.MAX_VALUE && wakeAtNanos - at <= 0) {
                    return;
                }
                wakeAtNanos = at;
            }
        } finally {
            stateLock.unlock();
        }
        if (startWorker) {
            submitWorker(current);
        } else if (!due.get().isZero()) {
            timer.accept(due.get(), () -> wake(current, at));
        }
    }

    /** An alarm that an earlier one has replaced does nothing: else each would set the next, and they would grow in number for ever. */
    private void wake(WorkQueue<K> current, long at) {
        stateLock.lock();
        try {
            if (wakeAtNanos != at) {
                return;
            }
            wakeAtNanos = Long.MAX_VALUE;
        } finally {
            stateLock.unlock();
        }
        dispatch(current);
    }

    private void submitWorker(WorkQueue<K> current) {
        try {
            executor.execute(() -> processBatch(current));
        } catch (RejectedExecutionException e) {
            LOG.warn("Controller {} is stopping: its executor rejects new tasks ({})", name, e.toString());
            stop();
            workerFinished(current);
        }
    }

    private void processBatch(WorkQueue<K> current) {
        try {
            for (int i = 0; i < KEYS_PER_BATCH; i++) {
                Optional<K> key = current.poll();
                if (key.isEmpty()) {
                    break;
                }
                // a second ready key needs a second worker
                dispatch(current);
                try {
                    work(current, key.get());
                } finally {
                    current.done(key.get());
                }
            }
        } finally {
            workerFinished(current);
        }
    }

    private void workerFinished(WorkQueue<K> current) {
        boolean mayStart;
        stateLock.lock();
        try {
            activeWorkers--;
            mayStart = activeWorkers == 0 && state == State.STARTING;
        } finally {
            stateLock.unlock();
        }
        if (mayStart) {
            runIfPossible();
        } else {
            dispatch(current);
        }
    }

    private void work(WorkQueue<K> current, K key) {
        long began = System.nanoTime();
        ReconcileObserver.Outcome outcome;
        try {
            Result result = reconciler.reconcile(key);
            current.forget(key);
            result.again().ifPresent(delay -> current.addAfter(key, delay));
            outcome = result.again().isPresent() ? ReconcileObserver.Outcome.AGAIN : ReconcileObserver.Outcome.DONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            current.retry(key);
            outcome = ReconcileObserver.Outcome.FAILED;
        } catch (Exception e) {
            if (WriteErrors.isNamespaceTerminating(e)) {
                current.forget(key);
                outcome = ReconcileObserver.Outcome.DONE;
            } else {
                Duration delay = current.retry(key);
                outcome = failed(key, e, delay, current.failures(key));
            }
        }
        observer.reconciled(name, outcome, Duration.ofNanos(System.nanoTime() - began), current.depth());
    }

    private ReconcileObserver.Outcome failed(K key, Exception e, Duration delay, int failures) {
        boolean overtaken = e instanceof KubernetesClientException api
                && (api.getCode() == HttpURLConnection.HTTP_CONFLICT
                        // deleted a moment ago, as the next look will show
                        || api.getCode() == HttpURLConnection.HTTP_NOT_FOUND && failures == 1);
        if (overtaken) {
            LOG.debug("Controller {} had an update conflict on {}, retrying in {}", name, key, delay);
            return ReconcileObserver.Outcome.CONFLICT;
        }
        if (state() != State.RUNNING) {
            LOG.debug("Controller {} did not finish {} during shutdown: {}", name, key, e.toString());
        } else {
            LOG.warn(
                    "Controller {} failed to reconcile {} ({} in a row), retrying in {}: {}",
                    name,
                    key,
                    failures,
                    delay,
                    e.toString());
            LOG.debug("Controller {} failed to reconcile {}", name, key, e);
        }
        return ReconcileObserver.Outcome.FAILED;
    }

    /** Everything about a runner that has a sensible default. */
    public static final class Builder<K> {
        private final String name;
        private final Reconciler<K> reconciler;
        private final Executor executor;
        private final List<KeySource<K>> sources = new ArrayList<>();
        private final Set<KeySource<K>> batched = new HashSet<>();
        private int workers = 4;
        private BiConsumer<Duration, Runnable> timer;
        private Supplier<WorkQueue<K>> queues = () -> new WorkQueue<>(Backoff.KUBERNETES);
        private ReconcileObserver observer = ReconcileObserver.NONE;

        private Builder(String name, Reconciler<K> reconciler, Executor executor) {
            this.name = name;
            this.reconciler = reconciler;
            this.executor = executor;
        }

        /** The first source names the controller's primary objects, which a resync visits. */
        public Builder<K> fedBy(KeySource<K> source) {
            sources.add(source);
            return this;
        }

        /** For a source of which many changes concern one key, such as a workload's pods: see {@link BatchingDelay}. */
        public Builder<K> fedInBatchesBy(KeySource<K> source) {
            batched.add(source);
            return fedBy(source);
        }

        /** How many keys are worked on at a time; 4 unless set. */
        public Builder<K> workers(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("a controller needs at least one worker, not " + count);
            }
            workers = count;
            return this;
        }

        /** Runs a task after a delay; the JDK's timer unless set. */
        public Builder<K> timer(BiConsumer<Duration, Runnable> newTimer) {
            timer = newTimer;
            return this;
        }

        /** Makes the queue of each start; one with Kubernetes' back-off unless set. */
        public Builder<K> queue(Supplier<WorkQueue<K>> newQueues) {
            queues = newQueues;
            return this;
        }

        public Builder<K> observer(ReconcileObserver newObserver) {
            observer = newObserver;
            return this;
        }

        public ControllerRunner<K> build() {
            return new ControllerRunner<>(this);
        }
    }
}
