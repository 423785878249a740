package org.nakhoda.api.batch;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.nakhoda.api.apiextensions.DurationFormatParser;

/** The syntax of schedules: five fields of lists, ranges and steps, or a word such as {@code @daily}. */
final class CronSchedule {
    static final List<Field> FIELDS = List.of(
            new Field("minute", 0, 59, List.of()),
            new Field("hour", 0, 23, List.of()),
            new Field("day-of-month", 1, 31, List.of()),
            new Field(
                    "month",
                    1,
                    12,
                    List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")),
            new Field("day-of-week", 0, 6, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat")));

    private CronSchedule() {}

    /** @param names of the numbers from {@code least} on */
    record Field(String name, int least, int most, List<String> names) {
        /** -1 if it is no number of this field. */
        int number(String text) {
            int named = names.indexOf(text.toLowerCase(Locale.ROOT));
            if (named >= 0) {
                return least + named;
            }
            return text.matches("\\+?0*[0-9]{1,9}") ? Integer.parseInt(text) : -1;
        }

        /** The numbers that a sound part of a schedule names, one bit for each. */
        long bits(String part) {
            long bits = 0;
            for (String range : ranges(part)) {
                String[] stepped = range.split("/", -1);
                int step = stepped.length == 2 ? Integer.parseInt(stepped[1]) : 1;
                String[] ends = stepped[0].split("-", -1);
                boolean all = isAll(ends[0]);
                int from = all ? least : number(ends[0]);
                int to = all || ends.length == 1 && stepped.length == 2 ? most : number(ends[ends.length - 1]);
                for (long i = from; i <= to; i += step) {
                    bits |= 1L << i;
                }
            }
            return bits;
        }
    }

    /** As in Kubernetes, empty entries of a list are skipped. */
    private static List<String> ranges(String part) {
        return Stream.of(part.split(",", -1)).filter(range -> !range.isEmpty()).toList();
    }

    /** Whether a valid part has a wildcard without a step above 1. A field for days that has one leaves the choice to the other. */
    static boolean hasWildcard(String part) {
        return ranges(part).stream()
                .map(range -> range.split("/", -1))
                .anyMatch(stepped -> isAll(stepped[0].split("-", -1)[0])
                        && (stepped.length == 1 || Integer.parseInt(stepped[1]) == 1));
    }

    private static boolean isAll(String span) {
        return span.equals("*") || span.equals("?");
    }

    /** Null if {@code schedule} can be followed, else why not. */
    static String fault(String schedule) {
        if (schedule.startsWith("@every ")) {
            return DurationFormatParser.parseGo(schedule.substring(7)).isPresent() ? null : "failed to parse duration";
        }
        if (schedule.startsWith("@")) {
            return CronTimetable.WORDS.containsKey(schedule) ? null : "unrecognized descriptor: " + schedule;
        }
        String[] parts = schedule.strip().split("\\s+");
        if (parts.length != FIELDS.size()) {
            return "expected exactly 5 fields, found " + parts.length + ": minute hour day-of-month month day-of-week";
        }
        for (int i = 0; i < parts.length; i++) {
            for (String range : ranges(parts[i])) {
                String fault = fault(FIELDS.get(i), range);
                if (fault != null) {
                    return fault;
                }
            }
        }
        return null;
    }

    private static String fault(Field field, String range) {
        String[] stepped = range.split("/", -1);
        String span = stepped[0];
        if (stepped.length > 2) {
            return "too many slashes: " + range;
        }
        if (stepped.length == 2 && !stepped[1].matches("\\+?0*[1-9][0-9]{0,8}")) {
            return "step of range should be a positive number: " + range;
        }
        String[] ends = span.split("-", -1);
        if (isAll(ends[0])) {
            return null;
        }
        if (ends.length > 2) {
            return "too many hyphens: " + range;
        }
        int from = field.number(ends[0]);
        int to = ends.length == 2 ? field.number(ends[1]) : from;
        if (from < 0 || to < 0) {
            return "failed to parse " + field.name() + ": " + range;
        }
        if (from < field.least()) {
            return "beginning of range (" + from + ") below minimum (" + field.least() + "): " + range;
        }
        if (to > field.most() || from > field.most()) {
            return "end of range (" + Math.max(from, to) + ") above maximum (" + field.most() + "): " + range;
        }
        return from > to ? "beginning of range (" + from + ") beyond end of range (" + to + "): " + range : null;
    }
}
