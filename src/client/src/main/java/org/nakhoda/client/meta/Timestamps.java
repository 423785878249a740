package org.nakhoda.client.meta;

import io.fabric8.kubernetes.api.model.MicroTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Times as Kubernetes writes them: RFC 3339 in UTC, whole seconds ({@code Time}) or microseconds ({@code MicroTime}). */
public final class Timestamps {
    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private Timestamps() {}

    /** A {@code Time}; parts of a second are cut off. */
    public static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    public static MicroTime microTime(Instant instant) {
        return new MicroTime(MICROS.format(instant));
    }

    /** Empty for null, the empty string and what is not a time. */
    public static Optional<Instant> parse(String text) {
        if (text == null || text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(text, Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /**
     * A number of seconds from the API, which takes any 64-bit value. It is cut to a century either way, so that a deadline computed
     * from it fits an {@code Instant}, and a delay its nanoseconds.
     */
    public static Duration bounded(long seconds) {
        long century = Duration.ofDays(100 * 365).toSeconds();
        return Duration.ofSeconds(Math.max(-century, Math.min(seconds, century)));
    }
}
