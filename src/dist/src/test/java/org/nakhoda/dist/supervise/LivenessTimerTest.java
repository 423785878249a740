package org.nakhoda.dist.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LivenessTimerTest {
    private final LivenessTimer signs = new LivenessTimer(Duration.ZERO, Duration.ZERO);

    @Test
    void a_master_that_gets_little_of_a_slow_machine_is_on_its_way_for_as_long_as_it_works() {
        for (int minute = 1; minute <= 60; minute++) {
            signs.worked(Duration.ofMinutes(minute), Duration.ofSeconds(8L * minute));
            assertThat(signs.silence(Duration.ofMinutes(minute))).isLessThan(Duration.ofMinutes(4));
        }
    }

    @Test
    void one_that_hangs_is_silent_although_it_is_never_quite_idle() {
        for (int minute = 1; minute <= 10; minute++) {
            signs.worked(Duration.ofMinutes(minute), Duration.ofSeconds(minute));
        }
        assertThat(signs.silence(Duration.ofMinutes(10))).isEqualTo(Duration.ofMinutes(10));
    }

    @Test
    void an_answer_is_a_sign_whatever_it_cost() {
        signs.answered(Duration.ofMinutes(3));

        assertThat(signs.silence(Duration.ofMinutes(5))).isEqualTo(Duration.ofMinutes(2));
    }
}
