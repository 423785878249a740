package org.nakhoda.scheduler.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LaneTest {
    @Test
    void tasks_beyond_its_width_wait_for_a_thread_that_is_there_and_a_failure_ends_none() throws Exception {
        List<Runnable> threads = new ArrayList<>();
        List<Integer> done = new ArrayList<>();
        Lane lane = new Lane(threads::add, 2);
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
}
