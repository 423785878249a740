package org.nakhoda.client.reconcile;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ReconcileObserver.Outcome;

/** The {@code workqueue_*} metrics of client-go, with one {@code name} for each controller. */
public final class WorkQueueMetrics implements ReconcileObserver {
    private static final double[] BUCKETS = Buckets.exponential(1e-8, 10, 10);
    private static final String NAME = "name";

    private final Counter adds;
    private final Counter retries;
    private final Gauge depths;
    private final Histogram waits;
    private final Histogram work;

    public WorkQueueMetrics(MetricRegistry registry) {
        adds = registry.counter("workqueue_adds_total", "Number of keys added to the queue.", NAME);
        retries = registry.counter("workqueue_retries_total", "Number of keys queued again after a failure.", NAME);
        depths = registry.gauge("workqueue_depth", "Number of keys in the queue.", NAME);
        waits = registry.histogram(
                "workqueue_queue_duration_seconds", "Time that a key waited in the queue, in seconds.", BUCKETS, NAME);
        work = registry.histogram(
                "workqueue_work_duration_seconds", "Time that processing a key took, in seconds.", BUCKETS, NAME);
    }

    @Override
    public void reconciled(String controller, Outcome outcome, Duration took, int depth) {
        work.labelValues(controller).observe(took.toNanos() / 1e9);
        if (outcome == Outcome.CONFLICT || outcome == Outcome.FAILED) {
            retries.labelValues(controller).inc();
        }
    }

    @Override
    public WorkQueue.Listener queueListener(String controller) {
        retries.initLabelValues(controller);
        return new QueueSeries(
                adds.labelValues(controller), depths.labelValues(controller), waits.labelValues(controller));
    }

    /** For a controller without keys, whose queue is the executor: each of its tasks counts as a key. */
    public Executor measured(String controller, Executor executor) {
        WorkQueue.Listener queue = queueListener(controller);
        return task -> {
            long queued = System.nanoTime();
            queue.added();
            executor.execute(() -> {
                long began = System.nanoTime();
                queue.polled(began - queued);
                task.run();
                work.labelValues(controller).observe(MetricRegistry.secondsSince(began));
            });
        };
    }

    private record QueueSeries(CounterDataPoint adds, GaugeDataPoint depth, DistributionDataPoint waits)
            implements WorkQueue.Listener {
        @Override
        public void added() {
            adds.inc();
            depth.inc();
        }

        @Override
        public void polled(long waitedNanos) {
            depth.dec();
            waits.observe(waitedNanos / 1e9);
        }

        @Override
        public void dropped(int keys) {
            depth.dec(keys);
        }
    }
}
