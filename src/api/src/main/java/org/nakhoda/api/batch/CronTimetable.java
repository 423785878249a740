package org.nakhoda.api.batch;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.apiextensions.DurationFormatParser;

/** The times at which a cron job's schedule is due, in the zone of the time that is asked about. */
public interface CronTimetable {
    /** The first time after this one; empty if there is none, as for the 30th of February. */
    Optional<ZonedDateTime> next(ZonedDateTime after);

    /** The last time after {@code since} and not after {@code until}. */
    Optional<ZonedDateTime> latest(ZonedDateTime since, ZonedDateTime until);

    /**
     * @param schedule five fields, a word such as {@code @daily}, or {@code @every} and a duration
     * @throws IllegalArgumentException if nobody can follow it
     */
    static CronTimetable of(String schedule) {
        String fault = CronSchedule.fault(schedule);
        if (fault != null) {
            throw new IllegalArgumentException(fault);
        }
        if (schedule.startsWith("@every ")) {
            return new Interval(Interval.parse(schedule.substring(7)));
        }
        return CronFields.of(WORDS.getOrDefault(schedule, schedule));
    }

    Map<String, String> WORDS = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    /** Due again and again after the same time, counted from wherever one begins. */
    record Interval(Duration length) implements CronTimetable {

        private static final Duration SHORTEST = Duration.ofSeconds(1);

        static Duration parse(String text) {
            Duration whole = DurationFormatParser.parseGo(text).orElseThrow().truncatedTo(ChronoUnit.SECONDS);
            return whole.compareTo(SHORTEST) < 0 ? SHORTEST : whole;
        }

        @Override
        public Optional<ZonedDateTime> next(ZonedDateTime after) {
            return Optional.of(after.plus(length).truncatedTo(ChronoUnit.SECONDS));
        }

        @Override
        public Optional<ZonedDateTime> latest(ZonedDateTime since, ZonedDateTime until) {
            ZonedDateTime start = since.truncatedTo(ChronoUnit.SECONDS);
            long times = Duration.between(start, until).dividedBy(length);
            return times < 1 ? Optional.empty() : Optional.of(start.plus(length.multipliedBy(times)));
        }
    }
}
