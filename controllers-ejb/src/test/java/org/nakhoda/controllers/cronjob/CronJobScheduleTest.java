package org.nakhoda.controllers.cronjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;

class CronJobScheduleTest {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:30Z");

    private static CronJob cronJob(String schedule, String zone, Long deadline, String served) {
        return new CronJobBuilder()
                .withNewMetadata()
                .withName("report")
                .withCreationTimestamp("2026-11-22T09:30:00Z")
                .endMetadata()
                .withNewSpec()
                .withSchedule(schedule)
                .withTimeZone(zone)
                .withStartingDeadlineSeconds(deadline)
                .endSpec()
                .withNewStatus()
                .withLastScheduleTime(served)
                .endStatus()
                .build();
    }

    @Test
    void ofAllMissedTimesOnlyTheLastIsServed() throws CronJobSchedule.InvalidScheduleException {
        CronJobSchedule due = CronJobSchedule.of(cronJob("0 * * * *", null, null, null), NOON);

        assertThat(due.last()).map(ZonedDateTime::toInstant).contains(Instant.parse("2026-11-22T12:00:00Z"));
        assertThat(due.missed()).isEqualTo(3);
        assertThat(due.next()).map(ZonedDateTime::toInstant).contains(Instant.parse("2026-11-22T13:00:00Z"));
    }

    @Test
    void whatIsServedOrTooLateIsNotDue() throws CronJobSchedule.InvalidScheduleException {
        assertThat(CronJobSchedule.of(cronJob("0 * * * *", null, null, "2026-11-22T12:00:00Z"), NOON)
                        .last())
                .isEmpty();
        assertThat(CronJobSchedule.of(cronJob("0 * * * *", null, 20L, null), NOON)
                        .last())
                .isEmpty();
    }

    @Test
    void aHugeDeadlineIsNeverMissed() throws CronJobSchedule.InvalidScheduleException {
        assertThat(CronJobSchedule.of(cronJob("0 * * * *", null, Long.MAX_VALUE, null), NOON)
                        .last())
                .isPresent();
    }

    @Test
    void schedulesFollowTheirZone() throws CronJobSchedule.InvalidScheduleException {
        assertThat(CronJobSchedule.of(cronJob("0 13 * * *", "Europe/Berlin", null, null), NOON)
                        .last())
                .map(ZonedDateTime::toInstant)
                .contains(Instant.parse("2026-11-22T12:00:00Z"));
    }

    @Test
    void anHourThatClocksLeaveOutHasNoRunAndOneThatTheyRepeatHasTwo() throws CronJobSchedule.InvalidScheduleException {
        CronJob nightly =
                new CronJobBuilder(cronJob("30 2 * * *", "Europe/Berlin", null, "2026-03-28T01:30:00Z")).build();
        assertThat(CronJobSchedule.of(nightly, Instant.parse("2026-03-29T12:00:00Z"))
                        .last())
                .isEmpty();

        nightly.getStatus().setLastScheduleTime("2026-10-25T00:30:00Z");
        assertThat(CronJobSchedule.of(nightly, Instant.parse("2026-10-25T12:00:00Z"))
                        .last())
                .map(ZonedDateTime::toInstant)
                .contains(Instant.parse("2026-10-25T01:30:00Z"));
    }

    @Test
    void afterDaysWithoutAControllerOneRunIsMadeUpFor() throws CronJobSchedule.InvalidScheduleException {
        CronJobSchedule due = CronJobSchedule.of(cronJob("*/10 * * * *", null, null, "2026-11-18T12:00:00Z"), NOON);

        assertThat(due.last()).map(ZonedDateTime::toInstant).contains(Instant.parse("2026-11-22T12:00:00Z"));
        assertThat(due.missed()).isGreaterThan(CronJobSchedule.MANY);
    }

    @Test
    void whatCannotBeFollowedIsNamed() {
        assertThatThrownBy(() -> CronJobSchedule.of(cronJob("0 * * * *", "Atlantis/Harbour", null, null), NOON))
                .isInstanceOfSatisfying(CronJobSchedule.InvalidScheduleException.class, e -> assertThat(e.reason())
                        .isEqualTo("UnknownTimeZone"));
        assertThatThrownBy(() -> CronJobSchedule.of(cronJob("TZ=UTC 0 * * * *", null, null, null), NOON))
                .isInstanceOfSatisfying(CronJobSchedule.InvalidScheduleException.class, e -> assertThat(e.reason())
                        .isEqualTo("UnsupportedSchedule"));
    }
}
