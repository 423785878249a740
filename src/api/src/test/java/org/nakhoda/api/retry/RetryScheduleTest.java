package org.nakhoda.api.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryScheduleTest {
    private final AtomicLong now = new AtomicLong(-100);
    private final RetrySchedule backoff =
            new RetrySchedule(new Backoff(Duration.ofNanos(10), Duration.ofNanos(50)), now::get);

    @Test
    void delaysDoubleUpToTheLongest() {
        assertThat(Stream.generate(backoff::failed).limit(5).map(Duration::toNanos))
                .containsExactly(10L, 20L, 40L, 50L, 50L);
    }

    @Test
    void anAttemptIsDueAtFirstAndAfterTheDelay() {
        assertThat(backoff.due()).isTrue();
        backoff.failed();
        now.addAndGet(9);
        assertThat(backoff.due()).isFalse();
        now.addAndGet(1);
        assertThat(backoff.due()).isTrue();
    }

    @Test
    void aResetForgetsTheFailures() {
        backoff.failed();
        backoff.failed();
        backoff.reset();

        assertThat(backoff.due()).isTrue();
        assertThat(backoff.failed()).hasNanos(10);
    }
}
