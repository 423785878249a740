package org.nakhoda.scheduler.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.nakhoda.client.ClusterConnection;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.client.component.LeaderElectedComponent;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.SharedInformerSource;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.scheduler.cycle.SchedulerMetrics;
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
public final class LeaderElectedScheduler implements LeaderElectedComponent {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderElectedScheduler.class);
    private static final String USER = "system:kube-scheduler";

    private final SchedulerConfiguration configuration;
    private final ClusterConnection controlPlane;
    private final Executor executor;
    private final Clock clock;
    private final SchedulerMetrics metrics;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private Loop run;

    /** @param executor has a thread for the loop and some for bindings */
    public LeaderElectedScheduler(
            SchedulerConfiguration configuration, ClusterConnection controlPlane, Executor executor, Clock clock) {
        this.configuration = configuration;
        this.controlPlane = controlPlane;
        this.executor = executor;
        this.clock = clock;
        this.metrics =
                new SchedulerMetrics(controlPlane.metrics(ControlPlaneComponentType.SCHEDULER.component()), clock);
    }

    @Override
    public void followLeadership() {
        if (controlPlane.leading()) {
            start();
        } else {
            stop();
        }
    }

    /** Requeues the pods that have been unschedulable for too long. Without effect unless running. */
    public void retryUnschedulablePods() {
        instance().ifPresent(SchedulerInstance::retryUnschedulablePods);
    }

    /** Deletes expired WhatIf objects and retries unanswered ones. Without effect unless running. */
    public void sweepWhatIfs() {
        instance().ifPresent(SchedulerInstance::sweepWhatIfs);
    }

    private Optional<SchedulerInstance> instance() {
        synchronized (lock) {
            return Optional.ofNullable(run).map(loop -> loop.instance);
        }
    }

    @Override
    public void close() {
        stop();
    }

    public void start() {
        synchronized (lock) {
            if (run == null) {
                run = new Loop();
                executor.execute(run);
            }
        }
    }

    public void stop() {
        Loop stopped;
        synchronized (lock) {
            stopped = run;
            run = null;
        }
        if (stopped != null) {
            stopped.stop();
        }
    }

    /** Whether the loop has not been stopped. It may have failed; then it is restarted by the next {@link #start}. */
    public boolean running() {
        synchronized (lock) {
            return run != null;
        }
    }

    private void exited(Loop loop) {
        synchronized (lock) {
            if (run == loop) {
                run = null;
            }
        }
    }

    private final class Loop implements Runnable {
        private volatile boolean stopping;
        private volatile SchedulerInstance instance;

        @Override
        public void run() {
            try (KubernetesClient client = controlPlane.clientFor(USER);
                    Informers informers = new Informers(client, executor, SharedInformerSource.of(controlPlane))) {
                instance = new SchedulerInstance(configuration, client, informers, executor, metrics, clock);
                instance.runUntil(() -> stopping);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RejectedExecutionException e) {
                LOG.debug("Scheduler executor is shutting down", e);
            } catch (ExecutionException | RuntimeException e) {
                if (!stopping) {
                    LOG.error("The scheduler failed and will be restarted", e);
                }
            } finally {
                metrics.stopped();
                exited(this);
            }
        }

        void stop() {
            stopping = true;
        }
    }
}
