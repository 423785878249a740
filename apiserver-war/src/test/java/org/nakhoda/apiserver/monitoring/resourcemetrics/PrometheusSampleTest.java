package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrometheusSampleTest {
    @Test
    void a_sample_has_a_name_labels_a_value_and_a_time() {
        PrometheusSample line = PrometheusSample.parse(
                        "container_cpu{container=\"c\",pod=\"a-b\"} 1.5E-3 1700000000123")
                .orElseThrow();

        assertThat(line.name()).isEqualTo("container_cpu");
        assertThat(line.labels()).isEqualTo(Map.of("container", "c", "pod", "a-b"));
        assertThat(line.value()).isEqualTo(0.0015);
        assertThat(line.time()).contains(Instant.ofEpochMilli(1_700_000_000_123L));
    }

    @Test
    void labels_and_time_may_be_missing_and_blanks_are_free() {
        PrometheusSample line = PrometheusSample.parse("up { }   1 ").orElseThrow();

        assertThat(line.labels()).isEmpty();
        assertThat(line.value()).isEqualTo(1);
        assertThat(line.time()).isEmpty();
        assertThat(PrometheusSample.parse("up 1").orElseThrow().name()).isEqualTo("up");
    }

    @Test
    void a_labels_value_may_hold_whatever_else_divides_a_line() {
        PrometheusSample line =
                PrometheusSample.parse("m{a=\"x\\\"} 7\\\\\\n\",b=\"{,}\"} 2").orElseThrow();

        assertThat(line.labels()).isEqualTo(Map.of("a", "x\"} 7\\\n", "b", "{,}"));
        assertThat(line.value()).isEqualTo(2);
    }

    @Test
    void a_label_of_any_length_can_be_read() {
        String name = "\\\\x".repeat(100_000);

        assertThat(PrometheusSample.parse("m{a=\"" + name + "\"} 2")
                        .orElseThrow()
                        .label("a"))
                .hasSize(200_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# HELP up 1",
                "# TYPE up gauge",
                "up",
                "up NaN",
                "up +Inf",
                "up one",
                "up{a=\"b\" 1",
                "<html>"
            })
    void anything_else_is_passed_over(String text) {
        assertThat(PrometheusSample.parse(text)).isEmpty();
    }
}
