package org.nakhoda.controllers.cronjob;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.nakhoda.api.batch.CronTimeZones;
import org.nakhoda.api.batch.CronTimetable;
import org.nakhoda.client.meta.Timestamps;

/**
 * When a CronJob is to run.
 *
 * @param last the last time that is due and has not been served; earlier ones are let go
 * @param missed how many times have not been served, counted to {@link #MANY}
 * @param next when it is due again
 */
record CronJobSchedule(Optional<ZonedDateTime> last, int missed, Optional<ZonedDateTime> next) {
    /** More than this point to a clock that was wrong, or to a controller that was away for long. */
    static final int MANY = 100;

    /** Why a CronJob can have no due time. */
    static final class InvalidScheduleException extends Exception {
        private static final long serialVersionUID = 1L;

        private final String reason;

        private InvalidScheduleException(String reason, String message) {
            super(message);
            this.reason = reason;
        }

        String reason() {
            return reason;
        }
    }

    static CronJobSchedule of(CronJob cronJob, Instant now) throws InvalidScheduleException {
        ZoneId zone = zone(cronJob);
        String schedule = cronJob.getSpec().getSchedule();
        CronTimetable times = times(schedule);
        ZonedDateTime present = now.atZone(zone);
        ZonedDateTime since = since(cronJob, now).atZone(zone);
        if (times.next(since).isEmpty()) {
            throw new InvalidScheduleException(
                    "InvalidSchedule",
                    "invalid schedule: " + schedule + " : time difference between two schedules is less than 1 second");
        }
        Optional<ZonedDateTime> last = times.latest(since, present);
        int missed = 0;
        for (Optional<ZonedDateTime> time = times.next(since);
                missed <= MANY && time.isPresent() && !time.get().isAfter(present);
                time = times.next(time.get())) {
            missed++;
        }
        return new CronJobSchedule(last, missed, times.next(last.orElse(since.isAfter(present) ? since : present)));
    }

    /** What was due before is served, or too late. */
    private static Instant since(CronJob cronJob, Instant now) {
        String served = cronJob.getStatus() == null ? null : cronJob.getStatus().getLastScheduleTime();
        Instant since = Timestamps.parse(served)
                .or(() -> Timestamps.parse(cronJob.getMetadata().getCreationTimestamp()))
                .orElse(now);
        Long deadline = cronJob.getSpec().getStartingDeadlineSeconds();
        Instant earliest = deadline == null ? Instant.MIN : now.minus(Timestamps.bounded(deadline));
        return earliest.isAfter(since) ? earliest : since;
    }

    /** Where the CronJob's clock is. */
    static ZoneId zone(CronJob cronJob) throws InvalidScheduleException {
        String name = cronJob.getSpec().getTimeZone();
        if (name == null || name.isEmpty()) {
            return ZoneOffset.UTC;
        }
        return CronTimeZones.find(name)
                .orElseThrow(() -> new InvalidScheduleException(
                        "UnknownTimeZone", "invalid timeZone: \"" + name + "\": unknown time zone " + name));
    }

    private static CronTimetable times(String schedule) throws InvalidScheduleException {
        if (schedule.contains("TZ=")) {
            throw new InvalidScheduleException(
                    "UnsupportedSchedule", "CRON_TZ or TZ used in schedule " + schedule + " is not supported");
        }
        try {
            return CronTimetable.of(schedule);
        } catch (IllegalArgumentException e) {
            throw new InvalidScheduleException(
                    "UnparseableSchedule", "unparseable schedule: \"" + schedule + "\" : " + e.getMessage());
        }
    }
}
