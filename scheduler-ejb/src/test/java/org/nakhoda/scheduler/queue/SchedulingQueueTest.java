package org.nakhoda.scheduler.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.scheduler.SchedulerTestHarness;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.snapshot.PodInfo;

class SchedulingQueueTest implements SchedulingQueue.Rules {
    private static final ClusterEvent HELPFUL = new ClusterEvent.Other(ClusterEvent.Kind.STORAGE);
    private static final Set<String> PLUGINS = Set.of("VolumeBinding");

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final SchedulingQueue queue =
            new SchedulingQueue(() -> now, this, Duration.ofSeconds(1), Duration.ofSeconds(10));

    @Override
    public boolean holdsBack(PodInfo pod) {
        return false;
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn(QueuedPod rejected) {
        return Set.of(HELPFUL.kind());
    }

    @Override
    public boolean mayHelp(ClusterEvent event, QueuedPod rejected) {
        return true;
    }

    private static PodInfo pod(String name, int priority) {
        return PodInfo.of(SchedulerTestHarness.read(
                Pod.class,
                "{metadata: {name: %1$s, namespace: a, uid: %1$s}, spec: {priority: %2$d}}".formatted(name, priority)));
    }

    private PodInfo tried(String name) throws InterruptedException {
        queue.add(pod(name, 0));
        return queue.take(Duration.ZERO).orElseThrow();
    }

    /** Null if there is none. */
    private String next() throws InterruptedException {
        return queue.take(Duration.ZERO).map(PodInfo::name).orElse(null);
    }

    @Test
    void the_higher_priority_comes_first_and_then_who_waited_longest() throws Exception {
        queue.add(pod("old", 0));
        now = now.plusSeconds(1);
        queue.add(pod("late", 0));
        queue.add(pod("urgent", 1000));

        assertThat(List.of(next(), next(), next())).containsExactly("urgent", "old", "late");
    }

    @Test
    void a_rejected_pod_waits_until_an_event_may_help_it_or_five_minutes_are_over() throws Exception {
        queue.rejected(tried("stuck"), PLUGINS);
        queue.add(pod("stuck", 0));
        queue.wake(new ClusterEvent.Other(ClusterEvent.Kind.DEVICES));
        assertThat(next()).isNull();

        queue.wake(HELPFUL);
        assertThat(next()).isEqualTo("stuck");

        RequeuePosition standing = queue.rejected(pod("stuck", 0), PLUGINS).orElseThrow();
        assertThat(standing)
                .isEqualTo(new RequeuePosition(2, 0, List.of(), 0, now.plusSeconds(2), now.plusSeconds(300)));
        now = standing.notAfter().minusSeconds(1);
        queue.flushUnschedulable();
        assertThat(next()).isNull();

        now = standing.notAfter();
        queue.flushUnschedulable();
        assertThat(next()).isEqualTo("stuck");
    }

    @Test
    void one_that_is_woken_lets_others_go_first_while_it_backs_off() throws Exception {
        queue.add(pod("urgent", 9));
        queue.rejected(queue.take(Duration.ZERO).orElseThrow(), PLUGINS);
        queue.wake(HELPFUL);
        queue.add(pod("a", 0));
        queue.add(pod("b", 0));
        assertThat(next()).isEqualTo("a");

        now = now.plusSeconds(1);

        assertThat(next()).isEqualTo("urgent");
    }

    @Test
    void neither_an_event_nor_a_change_of_the_pod_during_its_attempt_is_missed() throws Exception {
        PodInfo unlucky = tried("unlucky");
        queue.wake(HELPFUL);
        queue.rejected(unlucky, PLUGINS);
        assertThat(next()).isEqualTo("unlucky");

        queue.add(pod("unlucky", 1));
        queue.rejected(unlucky, PLUGINS);
        assertThat(next()).isEqualTo("unlucky");
    }

    @Test
    void after_errors_a_pod_sits_out_a_pause_that_doubles_up_to_ten_seconds() throws Exception {
        PodInfo failing = tried("failing");
        for (int seconds : new int[] {1, 2, 4, 8, 10, 10}) {
            queue.retry(failing);
            now = now.plusSeconds(seconds).minusMillis(1);
            assertThat(next()).isNull();
            now = now.plusMillis(1);
            assertThat(next()).isEqualTo("failing");
        }
    }

    @Test
    void a_pod_that_is_being_bound_is_not_tried_again_for_a_late_state_of_it() throws Exception {
        queue.placed(tried("bound"));

        queue.add(pod("bound", 1));

        assertThat(next()).isNull();
        assertThat(queue.pending()).isEmpty();
    }

    @Test
    void a_pod_deleted_while_it_is_tried_does_not_come_back() throws Exception {
        PodInfo gone = tried("gone");

        queue.remove("gone");

        assertThat(queue.placed(gone)).isFalse();
        assertThat(queue.rejected(gone, PLUGINS)).isEmpty();
        queue.retry(gone);
        assertThat(queue.has("gone")).isFalse();
    }
}
