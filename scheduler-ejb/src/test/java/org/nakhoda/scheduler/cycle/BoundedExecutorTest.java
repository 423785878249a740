package org.nakhoda.scheduler.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BoundedExecutorTest {
    @Test
    void tasks_beyond_its_width_wait_for_a_thread_that_is_there_and_a_failure_ends_none() throws Exception {
        List<Runnable> threads = new ArrayList<>();
        List<Integer> done = new ArrayList<>();
        BoundedExecutor lane = new BoundedExecutor(threads::add, 2);
        lane.execute(() -> {
            throw new IllegalStateException("as meant");
        });
        IntStream.range(0, 1000).forEach(number -> lane.execute(() -> done.add(number)));
        FutureTask<Void> maker = new FutureTask<>(() -> {
            lane.awaitRoom();
            return null;
        });
        new Thread(maker).start();
        assertThat(threads).hasSize(2);
        assertThat(maker).isNotDone();

        threads.get(0).run();

        maker.get();
        assertThat(done).hasSize(1000).isSorted();
    }

    @Test
    void at_its_end_what_runs_is_waited_for_and_what_waits_is_dropped() throws Exception {
        List<String> done = new CopyOnWriteArrayList<>();
        BoundedExecutor lane = new BoundedExecutor(task -> new Thread(task).start(), 1);
        Thread closer = Thread.currentThread();
        CountDownLatch begun = new CountDownLatch(1);
        lane.execute(() -> {
            begun.countDown();
            while (closer.getState() != Thread.State.TIMED_WAITING) {
                LockSupport.parkNanos(1_000_000);
            }
            done.add("running");
        });
        lane.execute(() -> done.add("waiting"));
        begun.await();

        lane.close(Duration.ofHours(1));
        assertThat(done).containsExactly("running");

        lane.execute(() -> done.add("late"));
        lane.close(Duration.ofHours(1));
        assertThat(done).containsExactly("running");
    }
}
