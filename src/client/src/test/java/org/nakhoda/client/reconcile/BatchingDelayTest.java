package org.nakhoda.client.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BatchingDelayTest {
    private final BatchingDelay delay = new BatchingDelay();
    private long nanos = -5;

    private Duration after(int changes, Duration apart) {
        Duration last = Duration.ZERO;
        for (int i = 0; i < changes; i++) {
            nanos += apart.toNanos();
            last = delay.next(nanos);
        }
        return last;
    }

    @Test
    void only_a_busy_source_is_delayed_and_by_a_second_at_most() {
        assertThat(after(1_000, Duration.ofMillis(25))).isZero();
        assertThat(after(1_000, Duration.ofMillis(10))).isBetween(Duration.ofMillis(400), Duration.ofMillis(600));
        assertThat(after(10_000, Duration.ofMillis(1))).isEqualTo(Duration.ofSeconds(1));
        assertThat(after(1, Duration.ofSeconds(5))).isZero();
    }
}
