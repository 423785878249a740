package org.nakhoda.db.writer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The delay asks for the machine's load before each step that it waits, so no question means no wait. */
class CommitDelayTest {

    private final AtomicInteger asked = new AtomicInteger();

    private int questionsAfterBatchesOf(int size, int runnableThreads) throws InterruptedException {
        CommitDelay delay = new CommitDelay(() -> {
            asked.incrementAndGet();
            return runnableThreads;
        });
        for (int batch = 0; batch < 10; batch++) {
            delay.await(() -> size);
        }
        asked.set(0);
        delay.await(() -> size);
        return asked.get();
    }

    @Test
    void a_lone_client_and_a_full_batch_never_wait() throws InterruptedException {
        assertThat(questionsAfterBatchesOf(1, Integer.MAX_VALUE)).isZero();
        assertThat(questionsAfterBatchesOf(16, Integer.MAX_VALUE)).isZero();
    }

    @Test
    void concurrent_clients_wait_a_bounded_time_and_only_on_a_saturated_machine() throws InterruptedException {
        assertThat(questionsAfterBatchesOf(4, 1)).isOne();
        assertThat(questionsAfterBatchesOf(4, Integer.MAX_VALUE)).isEqualTo(5);
    }
}
