package org.nakhoda.api.apiextensions;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Durations as schemas know them: as Go writes them ({@code 1h30m}, {@code -1.5s}), or in words ({@code 3 days}). */
public final class DurationFormatParser {
    private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h)");
    private static final Pattern WORDS = Pattern.compile("([0-9]+)\\s*([A-Za-zµμ]+)");

    /** What a unit is called; anything that begins with the last name is of this unit as well. */
    private record Unit(long nanos, List<String> names) {
        boolean is(String name) {
            return names.contains(name) || name.startsWith(names.get(names.size() - 1));
        }
    }

    private static final List<Unit> UNITS = List.of(
            new Unit(1L, List.of("ns", "nano")),
            new Unit(1_000L, List.of("us", "µs", "μs", "micro")),
            new Unit(1_000_000L, List.of("ms", "milli")),
            new Unit(1_000_000_000L, List.of("s", "sec")),
            new Unit(60_000_000_000L, List.of("m", "min")),
            new Unit(3_600_000_000_000L, List.of("h", "hr", "hour")),
            new Unit(86_400_000_000_000L, List.of("d", "day")),
            new Unit(604_800_000_000_000L, List.of("w", "wk", "week")));

    /** In characters; the cost of digits grows with their square. */
    private static final int LONGEST = 1_000;

    private DurationFormatParser() {}

    /**
     * @throws IllegalArgumentException if it is none
     */
    public static Duration parse(String text) {
        if (text.length() > LONGEST) {
            throw new IllegalArgumentException("a string of " + text.length() + " characters is not a duration");
        }
        BigDecimal nanos = inGoSyntax(text);
        return bounded(nanos == null ? inWords(text) : nanos)
                .orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" is not a duration"));
    }

    /** Only what Go's {@code time.ParseDuration} accepts. */
    public static Optional<Duration> parseGo(String text) {
        return text.length() > LONGEST ? Optional.empty() : bounded(inGoSyntax(text));
    }

    private static BigDecimal inGoSyntax(String text) {
        String rest = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
        BigDecimal nanos = rest.equals("0") ? BigDecimal.ZERO : sum(PART.matcher(rest), rest.length());
        return nanos != null && text.startsWith("-") ? nanos.negate() : nanos;
    }

    private static Optional<Duration> bounded(BigDecimal nanos) {
        return nanos == null || nanos.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(nanos.longValue()));
    }

    private static BigDecimal sum(Matcher part, int length) {
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (end < length && part.find(end) && part.start() == end) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit(part.group(2)))));
            end = part.end();
        }
        return end == 0 || end < length ? null : nanos;
    }

    private static BigDecimal inWords(String text) {
        BigDecimal nanos = null;
        Matcher words = WORDS.matcher(text);
        while (words.find()) {
            long unit = unit(words.group(2).toLowerCase(Locale.ROOT));
            if (unit > 0) {
                BigDecimal part = new BigDecimal(words.group(1)).multiply(BigDecimal.valueOf(unit));
                nanos = nanos == null ? part : nanos.add(part);
            }
        }
        return nanos;
    }

    private static long unit(String name) {
        return UNITS.stream()
                .filter(unit -> unit.is(name))
                .mapToLong(Unit::nanos)
                .findFirst()
                .orElse(0);
    }
}
