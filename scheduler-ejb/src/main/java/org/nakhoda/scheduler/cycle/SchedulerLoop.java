package org.nakhoda.scheduler.cycle;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.nakhoda.client.ControlPlane;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.binding.ClaimBinder;
import org.nakhoda.scheduler.binding.ClusterReporter;
import org.nakhoda.scheduler.binding.ClusterStorage;
import org.nakhoda.scheduler.binding.DefaultBinder;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scheduler while this process leads.
 *
 * <pre>
 *   STOPPED ──start──> RUNNING (informers sync, then one pod after the other) ──stop──> STOPPED
 * </pre>
 *
 * {@link #start} and {@link #stop} may be repeated and come from any thread; every run has its own client, caches and queue.
 */
public final class SchedulerLoop {
    private static final Logger LOG = LoggerFactory.getLogger(SchedulerLoop.class);
    private static final String USER = "system:kube-scheduler";
    private static final Duration LONGEST_TAKE = Duration.ofSeconds(1);

    private final ControlPlane controlPlane;
    private final Executor executor;
    private final Clock clock;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private Run run;

    /** @param executor has a thread for the loop and some for bindings */
    public SchedulerLoop(ControlPlane controlPlane, Executor executor, Clock clock) {
        this.controlPlane = controlPlane;
        this.executor = executor;
        this.clock = clock;
    }

    public void start() {
        synchronized (lock) {
            if (run == null) {
                run = new Run();
                executor.execute(run);
            }
        }
    }

    public void stop() {
        Run stopped;
        synchronized (lock) {
            stopped = run;
            run = null;
        }
        if (stopped != null) {
            stopped.stop();
        }
    }

    /** Whether the loop has not been stopped. It may have failed; then it is started anew by the next {@link #start}. */
    public boolean running() {
        synchronized (lock) {
            return run != null;
        }
    }

    private void ended(Run ended) {
        synchronized (lock) {
            if (run == ended) {
                run = null;
            }
        }
    }

    private final class Run implements Runnable {
        private volatile boolean stopping;

        @Override
        public void run() {
            try (KubernetesClient client = controlPlane.clientFor(USER);
                    Informers informers = new Informers(client, executor)) {
                ClusterReporter reporter = new ClusterReporter(client, executor, clock);
                ClusterStorage storage = new ClusterStorage(informers);
                ClaimBinder claims = new ClaimBinder(client, storage);
                Profile profile = Profile.defaults(storage, claims, new DefaultBinder(client));
                Scheduler scheduler = new Scheduler(profile, reporter, executor, clock);
                feed(scheduler, informers);
                feedStorage(scheduler, claims, informers);
                informers.start();
                informers.synced().toCompletableFuture().get();
                LOG.info("The scheduler places pods");
                while (!stopping) {
                    scheduler.scheduleOne(LONGEST_TAKE);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RejectedExecutionException e) {
                LOG.debug("The executor is closing", e);
            } catch (ExecutionException | RuntimeException e) {
                if (!stopping) {
                    LOG.error("The scheduler has failed; the next heartbeat starts it again", e);
                }
            } finally {
                ended(this);
            }
        }

        private void feed(Scheduler scheduler, Informers informers) {
            informers.of(Node.class).onChange(change -> {
                if (change.isDeletion()) {
                    scheduler.nodeGone(change.latest());
                } else {
                    scheduler.nodeSeen(change.before().orElse(null), change.latest());
                }
            });
            informers.of(Pod.class).onChange(change -> {
                if (change.isDeletion()) {
                    scheduler.podGone(change.latest());
                } else {
                    scheduler.podSeen(change.latest());
                }
            });
        }

        private void feedStorage(Scheduler scheduler, ClaimBinder claims, Informers informers) {
            informers.of(PersistentVolumeClaim.class).onChange(change -> {
                claims.changed(change);
                scheduler.changed(new ClusterEvent.ClaimChanged(ObjectName.of(change.latest())));
            });
            informers
                    .of(PersistentVolume.class)
                    .onChange(change -> scheduler.changed(new ClusterEvent.StorageChanged()));
            informers.of(StorageClass.class).onChange(change -> scheduler.changed(new ClusterEvent.StorageChanged()));
        }

        void stop() {
            stopping = true;
        }
    }
}
