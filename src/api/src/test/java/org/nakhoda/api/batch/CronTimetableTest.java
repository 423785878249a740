package org.nakhoda.api.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTimetableTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "* * * * *          | 2026-03-01T10:00:30Z | 2026-03-01T10:01Z",
                "*/15 9-17 * * 1-5  | 2026-03-06T17:45Z    | 2026-03-09T09:00Z",
                "5/20 * * * *       | 2026-03-06T17:06Z    | 2026-03-06T17:25Z",
                "0 0 13 * fri       | 2026-03-01T00:00Z    | 2026-03-06T00:00Z",
                "0 0 13 * ?         | 2026-03-01T00:00Z    | 2026-03-13T00:00Z",
                "0 0 29 2 *         | 2026-03-01T00:00Z    | 2028-02-29T00:00Z",
                "0 3,15, * * *      | 2026-03-01T04:00Z    | 2026-03-01T15:00Z",
                "+5 *-3 * * *       | 2026-03-01T04:00Z    | 2026-03-01T04:05Z",
                "0 0 */1 * fri      | 2026-03-01T00:00Z    | 2026-03-06T00:00Z",
                "0 0 5,* * fri      | 2026-03-01T00:00Z    | 2026-03-06T00:00Z",
                "0 0 */2 * fri      | 2026-03-01T00:00Z    | 2026-03-03T00:00Z",
                "@every .5h         | 2026-03-01T10:00Z    | 2026-03-01T10:30Z",
                "@monthly           | 2026-12-02T00:00Z    | 2027-01-01T00:00Z",
                "@every 1h30m       | 2026-03-01T10:00Z    | 2026-03-01T11:30Z",
                "30 2 * * *         | 2026-03-28T12:00+01:00[Europe/Berlin] | 2026-03-30T02:30+02:00[Europe/Berlin]",
                "0 9 * * *          | 2026-03-28T12:00+01:00[Europe/Berlin] | 2026-03-29T09:00+02:00[Europe/Berlin]",
            })
    void tellsWhenItIsDueNext(String schedule, ZonedDateTime after, ZonedDateTime next) {
        assertThat(CronTimetable.of(schedule).next(after)).contains(next);
    }

    @ParameterizedTest
    @CsvSource({
        "EST, -05:00",
        "MST, -07:00",
        "HST, -10:00",
        "GMT+0, Z",
        "GMT-0, Z",
        "ROC, +08:00",
        "Europe/Berlin, +02:00"
    })
    void knowsEveryIanaZone(String name, ZoneOffset inJuly) {
        assertThat(CronTimeZones.find(name).orElseThrow().getRules().getOffset(Instant.parse("2026-07-01T00:00:00Z")))
                .isEqualTo(inJuly);
        assertThat(CronTimeZones.find(name + "x")).isEmpty();
    }

    @Test
    void aDayThatNeverComesIsNeverDue() {
        assertThat(CronTimetable.of("0 0 30 2 *").next(ZonedDateTime.parse("2026-01-01T00:00Z")))
                .isEmpty();
    }

    @Test
    void theLatestTimeIsTheOneThatGoingForwardFindsLast() {
        Random random = new Random(7);
        String[] schedules = {"*/7 * * * *", "0 0 1 1 *", "*/2 3 5 * mon", "0 */5 * * *", "@every 13m"};
        for (int i = 0; i < 200; i++) {
            CronTimetable times = CronTimetable.of(schedules[i % schedules.length]);
            ZonedDateTime since = ZonedDateTime.parse("2026-01-01T00:00Z").plusMinutes(random.nextInt(1_000_000));
            ZonedDateTime until = since.plusMinutes(random.nextInt(1 << random.nextInt(18)));
            ZonedDateTime last = null;
            for (ZonedDateTime at = times.next(since).orElseThrow();
                    !at.isAfter(until);
                    at = times.next(at).orElseThrow()) {
                last = at;
            }
            assertThat(times.latest(since, until).orElse(null)).isEqualTo(last);
        }
    }

    @Test
    void whatNobodyCanFollowIsRefused() {
        assertThatThrownBy(() -> CronTimetable.of("61 * * * *")).isInstanceOf(IllegalArgumentException.class);
    }
}
