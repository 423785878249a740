package org.nakhoda.client.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.WorkQueue;

class WorkQueueMetricsTest {
    private final MetricRegistry registry = new MetricRegistry();
    private final AtomicLong now = new AtomicLong();
    private final WorkQueue<String> queue = new WorkQueue<>(Backoff.KUBERNETES, now::get);

    @Test
    void a_key_counts_once_while_it_waits_and_a_closed_queue_is_empty() {
        queue.listen(new WorkQueueMetrics(registry).queueListener("job"));
        queue.add("a", WorkQueue.Priority.LOW);
        now.set(2_000_000_000L);
        queue.add("a", WorkQueue.Priority.HIGH);
        queue.add("b");
        now.set(3_000_000_000L);

        assertThat(queue.poll()).contains("a");
        assertThat(registry.scrape())
                .contains(
                        "workqueue_adds_total{name=\"job\"} 2.0",
                        "workqueue_depth{name=\"job\"} 1.0",
                        "workqueue_queue_duration_seconds_sum{name=\"job\"} 3.0");

        queue.close();
        assertThat(registry.scrape()).contains("workqueue_depth{name=\"job\"} 0.0");
    }
}
