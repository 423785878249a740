package org.nakhoda.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartBackoffTest {
    private final StartBackoff backoff = new StartBackoff();

    @Test
    void a_loop_that_is_woken_all_the_time_tries_at_growing_intervals() {
        List<Long> attempts = new ArrayList<>();
        for (Instant now = Instant.EPOCH; now.getEpochSecond() < 40; now = now.plusMillis(100)) {
            if (backoff.heldUntil("web", now).isEmpty()) {
                attempts.add(now.getEpochSecond());
                backoff.failed("web", now);
            }
        }

        assertThat(attempts).containsExactly(0L, 1L, 3L, 7L, 15L, 25L, 35L);
    }

    @Test
    void other_containers_are_not_held_and_a_start_resets_the_delay() {
        backoff.failed("web", Instant.EPOCH);
        assertThat(backoff.heldUntil("sidecar", Instant.EPOCH)).isEmpty();

        backoff.started("web");

        assertThat(backoff.failed("web", Instant.EPOCH)).isEqualTo(Instant.ofEpochSecond(1));
    }
}
