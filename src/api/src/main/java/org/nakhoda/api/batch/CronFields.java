package org.nakhoda.api.batch;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Minutes that five fields of a schedule name. Where both the day of the month and that of the week are restricted, one of them
 * is enough. Clocks that are put forward leave out what would have been due in the hour that is missing.
 *
 * @param anyDay whether one of the fields for days says nothing, so that the other one decides
 */
record CronFields(long minutes, long hours, long days, long months, long weekdays, boolean anyDay)
        implements CronTimetable {
    /** After so long without a due time there is none. */
    private static final int YEARS = 5;

    /** @param schedule sound */
    static CronFields of(String schedule) {
        String[] parts = schedule.strip().split("\\s+");
        long[] bits = new long[parts.length];
        for (int i = 0; i < parts.length; i++) {
            bits[i] = CronSchedule.FIELDS.get(i).bits(parts[i]);
        }
        return new CronFields(
                bits[0],
                bits[1],
                bits[2],
                bits[3],
                bits[4],
                CronSchedule.hasWildcard(parts[2]) || CronSchedule.hasWildcard(parts[4]));
    }

    private static boolean has(long bits, int number) {
        return (bits >>> number & 1) == 1;
    }

    private boolean isDay(ZonedDateTime time) {
        boolean day = has(days, time.getDayOfMonth());
        boolean weekday = has(weekdays, time.getDayOfWeek().getValue() % 7);
        return anyDay ? day && weekday : day || weekday;
    }

    @Override
    public Optional<ZonedDateTime> next(ZonedDateTime after) {
        ZonedDateTime time = after.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
        int lastYear = after.getYear() + YEARS;
        while (time.getYear() <= lastYear) {
            if (!has(months, time.getMonthValue())) {
                time = time.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1).plusMonths(1);
            } else if (!isDay(time)) {
                time = time.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (!has(hours, time.getHour())) {
                time = time.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else if (!has(minutes, time.getMinute())) {
                time = time.plusMinutes(1);
            } else {
                return Optional.of(time);
            }
        }
        return Optional.empty();
    }

    /** Looks back twice as far each time, so that neither rare nor frequent times cost much. */
    @Override
    public Optional<ZonedDateTime> latest(ZonedDateTime since, ZonedDateTime until) {
        Duration whole = Duration.between(since, until);
        Duration back = Duration.ofMinutes(1);
        while (!whole.isNegative()) {
            boolean last = back.compareTo(whole) >= 0;
            Optional<ZonedDateTime> found = next(last ? since : until.minus(back));
            if (found.isPresent() && !found.get().isAfter(until)) {
                ZonedDateTime latest = found.get();
                for (Optional<ZonedDateTime> later = next(latest);
                        later.isPresent() && !later.get().isAfter(until);
                        later = next(latest)) {
                    latest = later.get();
                }
                return Optional.of(latest);
            }
            if (last) {
                return Optional.empty();
            }
            back = back.multipliedBy(2);
        }
        return Optional.empty();
    }
}
