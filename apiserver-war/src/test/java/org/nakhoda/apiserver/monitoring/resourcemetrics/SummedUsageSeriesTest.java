package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SummedUsageSeriesTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:30Z");

    /** Measured every ten seconds until {@code end}. */
    private static TrackedUsage track(Instant end, int seconds, LongUnaryOperator cpuSecondsAfter) {
        TrackedUsage track = null;
        for (long age = 0; age <= seconds; age += 10) {
            UsageSample sample = new UsageSample(
                    end.minusSeconds(seconds - age),
                    Duration.ofSeconds(cpuSecondsAfter.applyAsLong(age)),
                    100,
                    Instant.EPOCH);
            track = track == null ? TrackedUsage.of(sample, 60) : track.next(sample, 60);
        }
        return track;
    }

    private static List<String> lastOf(SummedUsageSeries curve, String what, int count) {
        return curve.json()
                .path(what)
                .valueStream()
                .skip(61 - count)
                .map(JsonNode::toString)
                .toList();
    }

    @Test
    void tracks_that_began_and_fell_silent_at_different_times_are_added_where_they_were_measured() {
        SummedUsageSeries curve = new SummedUsageSeries(NOW);
        curve.add(track(NOW.minusSeconds(3), 240, age -> 2 * age), NOW.minusSeconds(3));
        curve.add(track(NOW.minusSeconds(117), 60, age -> age), NOW.minusSeconds(117));

        assertThat(lastOf(curve, "cpu", 6)).containsExactly("null", "2.0", "3.0", "3.0", "2.0", "2.0");
        assertThat(lastOf(curve, "memory", 6)).containsExactly("null", "100", "200", "200", "100", "100");
        assertThat(lastOf(curve, "times", 2)).containsExactly("1772366400", "1772366430");
        assertThat(curve.json().at("/times/0").asLong()).isEqualTo(1772366400 - 59 * 60);
    }

    @Test
    void a_restart_is_no_negative_use_and_a_wrong_clock_moves_nothing() {
        SummedUsageSeries curve = new SummedUsageSeries(NOW);
        curve.add(track(NOW.minus(Duration.ofDays(3)), 120, age -> age < 70 ? 1000 + age : age - 60), NOW);

        assertThat(lastOf(curve, "cpu", 4)).containsExactly("null", "1.0", "1.0", "1.0");
    }
}
