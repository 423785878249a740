package org.nakhoda.client.component;

import java.time.LocalTime;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The times of day at which an EJB calendar timer fires, for the subset of the syntax that the beans use. */
public final class CalendarSchedule {
    private static final Pattern FIELD = Pattern.compile("\\*(?:/(?<step>[1-9]\\d?))?|(?<value>\\d\\d?)");

    private final IntPredicate hour;
    private final IntPredicate minute;
    private final IntPredicate second;

    /** @throws IllegalArgumentException unless each field is a number, a wildcard, or a wildcard with an increment */
    public CalendarSchedule(String hour, String minute, String second) {
        this.hour = parse(hour);
        this.minute = parse(minute);
        this.second = parse(second);
    }

    private static IntPredicate parse(String field) {
        Matcher matcher = FIELD.matcher(field);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("Unsupported schedule expression: " + field);
        }
        if (matcher.group("value") != null) {
            int value = Integer.parseInt(matcher.group("value"));
            return actual -> actual == value;
        }
        int step = matcher.group("step") == null ? 1 : Integer.parseInt(matcher.group("step"));
        return actual -> actual % step == 0;
    }

    boolean firesAt(LocalTime time) {
        return hour.test(time.getHour()) && minute.test(time.getMinute()) && second.test(time.getSecond());
    }
}
