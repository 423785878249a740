package org.nakhoda.api.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryDelaysTest {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

    @Test
    void delays_double_up_to_the_limit_and_start_over_after_a_success() {
        RetryDelays delays = new RetryDelays(BACKOFF);

        assertThat(seconds(delays, 5)).containsExactly(1L, 2L, 4L, 5L, 5L);
        delays.reset();
        assertThat(seconds(delays, 2)).containsExactly(1L, 2L);
    }

    @Test
    void expected_failures_do_not_lengthen_the_delay() {
        assertThat(seconds(new RetryDelays(BACKOFF, 2), 6)).containsExactly(1L, 1L, 1L, 2L, 4L, 5L);
    }

    private static List<Long> seconds(RetryDelays delays, int count) {
        return Stream.generate(delays::next)
                .limit(count)
                .map(Duration::toSeconds)
                .toList();
    }
}
