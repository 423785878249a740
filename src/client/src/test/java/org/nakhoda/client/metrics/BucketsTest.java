package org.nakhoda.client.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketsTest {
    @ParameterizedTest
    @CsvSource({
        "0.0, 0",
        "1.0, 1",
        "0.005, 0.005",
        "1.0E-4, 0.0001",
        "1.0E-8, 1e-08",
        "9.999999999999999E-6, 9.999999999999999e-06",
        "604800.0, 604800",
        "2592000.0, 2.592e+06",
        "1.0E9, 1e+09",
        "+Inf, +Inf"
    })
    void bounds_are_written_as_go_writes_them(String java, String go) {
        assertThat(Buckets.withGoLabels("a_bucket{file=\"1.0\",le=\"" + java + "\"} 1.0"))
                .isEqualTo("a_bucket{file=\"1.0\",le=\"" + go + "\"} 1.0");
    }
}
