package org.nakhoda.client.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultTest {
    @ParameterizedTest
    @CsvSource({"-30, 1", "0, 1", "10, 1", "30, 3", "80, 8", "86400, 8"})
    void pollsBecomeRarerTheLongerTheWait(long waited, long delay) {
        assertThat(Result.poll(Duration.ofSeconds(waited), Duration.ofSeconds(8)))
                .isEqualTo(Result.after(Duration.ofSeconds(delay)));
    }
}
