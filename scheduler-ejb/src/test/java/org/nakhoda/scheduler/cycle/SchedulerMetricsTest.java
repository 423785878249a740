package org.nakhoda.scheduler.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nakhoda.scheduler.SchedulerTestHarness;

class SchedulerMetricsTest {
    @Test
    void attempts_and_pending_pods_are_counted_by_result_and_queue() {
        SchedulerTestHarness cluster = new SchedulerTestHarness()
                .pod("web")
                .pod("gated", SchedulerTestHarness.spec("schedulingGates: [{name: wait}]"))
                .settle();
        assertThat(cluster.metrics())
                .contains(
                        "scheduler_pending_pods{queue=\"unschedulable\"} 1.0",
                        "scheduler_pending_pods{queue=\"gated\"} 1.0",
                        "scheduler_schedule_attempts_total{profile=\"default-scheduler\",result=\"unschedulable\"} 1.0");

        cluster.node("n1").settle();

        assertThat(cluster.metrics())
                .contains(
                        "scheduler_pending_pods{queue=\"unschedulable\"} 0.0",
                        "scheduler_schedule_attempts_total{profile=\"default-scheduler\",result=\"scheduled\"} 1.0",
                        "scheduler_queue_incoming_pods_total{event=\"UnschedulablePodAdd\",queue=\"active\"} 1.0",
                        "scheduler_queue_incoming_pods_total{event=\"ScheduleAttemptFailure\",queue=\"unschedulable\"} 1.0",
                        "scheduler_framework_extension_point_duration_seconds_count{extension_point=\"Filter\",profile=\"default-scheduler\",status=\"Success\"} 2",
                        "scheduler_framework_extension_point_duration_seconds_count{extension_point=\"Bind\",profile=\"default-scheduler\",status=\"Success\"} 1",
                        "scheduler_pod_scheduling_sli_duration_seconds_count{attempts=\"2\"} 1");
    }
}
