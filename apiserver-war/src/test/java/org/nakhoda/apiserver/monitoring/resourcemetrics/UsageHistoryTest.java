package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsageHistoryTest {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

    private static UsageSample after(long seconds) {
        return new UsageSample(NOON.plusSeconds(seconds), Duration.ofSeconds(seconds), 7, Instant.EPOCH);
    }

    private static UsageHistory of(int seconds, int most) {
        UsageHistory hour = UsageHistory.EMPTY;
        for (int at = 0; at <= seconds; at += 10) {
            hour = hour.with(after(at), most);
        }
        return hour;
    }

    @Test
    void it_has_a_point_a_minute_and_ends_after_an_hour() {
        List<UsageHistory.Point> points = of(7200, 60).points();

        assertThat(points).hasSize(60);
        assertThat(points.get(0))
                .isEqualTo(new UsageHistory.Point(NOON.plusSeconds(3660), Duration.ofSeconds(3660), 7));
        assertThat(points.get(59).time()).isEqualTo(NOON.plusSeconds(7200));
    }

    @Test
    void the_more_there_are_the_fewer_points_has_each_so_that_all_together_are_bounded() {
        assertThat(UsageHistory.pointsEach(0)).isEqualTo(60);
        assertThat(UsageHistory.pointsEach(100)).isEqualTo(60);
        for (int curves : new int[] {20_000, 300_000, 2_000_000}) {
            assertThat((long) curves * UsageHistory.pointsEach(curves)).isLessThanOrEqualTo(UsageHistory.ALL_POINTS);
        }
        assertThat(of(7200, 4).points())
                .extracting(point -> point.time().getEpochSecond() - NOON.getEpochSecond())
                .containsExactly(4500L, 5400L, 6300L, 7200L);
    }

    @Test
    void it_shrinks_at_once_when_others_come() {
        UsageHistory hour = of(3600, 60).with(after(3610), 4);

        assertThat(hour.points()).hasSize(4);
        assertThat(hour.with(after(3620), 0).points()).isEmpty();
    }

    @Test
    void a_clock_that_is_set_back_begins_a_new_one() {
        assertThat(of(3600, 60).with(after(10), 60).points())
                .containsExactly(new UsageHistory.Point(NOON.plusSeconds(10), Duration.ofSeconds(10), 7));
    }
}
