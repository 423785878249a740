package org.nakhoda.api.schema;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.quantity.InvalidQuantityException;
import org.nakhoda.api.quantity.Quantity;
import tools.jackson.databind.JsonNode;

/** Texts that may be written in several ways and are kept in one: what reading into Kubernetes' types and writing again gives. */
enum CanonicalStringFormat {
    /** Written as a number, too. */
    QUANTITY {
        @Override
        String canonical(JsonNode value) {
            try {
                return value.isString() || value.isNumber()
                        ? Quantity.parse(value.asString()).toString()
                        : null;
            } catch (InvalidQuantityException e) {
                return null;
            }
        }

        @Override
        String expected(JsonNode value) {
            try {
                if (value.isString() || value.isNumber()) {
                    Quantity.parse(value.asString());
                }
            } catch (InvalidQuantityException e) {
                return "a quantity (" + e.getMessage() + ")";
            }
            return "a quantity such as 100m or 1Gi";
        }
    },
    /** RFC 3339 in any zone, kept in UTC without a fraction. */
    TIME {
        @Override
        String canonical(JsonNode value) {
            return value.isString() ? utc(value.stringValue(), false) : null;
        }

        @Override
        String expected(JsonNode value) {
            return "a time such as 2006-01-02T15:04:05Z";
        }
    },
    /** The same with microseconds, neither more nor fewer. */
    MICRO_TIME {
        @Override
        String canonical(JsonNode value) {
            return value.isString() ? utc(value.stringValue(), true) : null;
        }

        @Override
        String expected(JsonNode value) {
            return "a time with microseconds such as 2006-01-02T15:04:05.000000Z";
        }
    },
    BYTES {
        @Override
        String canonical(JsonNode value) {
            return value.isString() ? base64(value.stringValue()) : null;
        }

        @Override
        String expected(JsonNode value) {
            return "base64-encoded bytes";
        }
    };

    private static final Pattern TIMES = Pattern.compile(
            "(\\d{4})-(\\d{2})-(\\d{2})T(\\d{1,2}):(\\d{2}):(\\d{2})" + "(?:[.,](\\d+))?(?:Z|([+-])(\\d{2}):(\\d{2}))");
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT);
    private static final int MICROS = 6;
    private static final int TIME_LENGTH = "2006-01-02T15:04:05Z".length();
    private static final int MICRO_TIME_LENGTH = TIME_LENGTH + 1 + MICROS;

    /** Null if the value is no such thing. */
    abstract String canonical(JsonNode value);

    /** What the value should have been. */
    abstract String expected(JsonNode value);

    /** Null for a format whose values have one spelling. */
    static CanonicalStringFormat of(String format) {
        return format == null
                ? null
                : switch (format) {
                    case "quantity" -> QUANTITY;
                    case "date-time" -> TIME;
                    case "micro-time" -> MICRO_TIME;
                    case "byte" -> BYTES;
                    default -> null;
                };
    }

    private static String utc(String text, boolean micros) {
        Matcher time = TIMES.matcher(text);
        if (!time.matches() || micros && (time.group(7) == null || time.group(7).length() != MICROS)) {
            return null;
        }
        try {
            LocalDateTime local = LocalDateTime.of(
                    number(time, 1),
                    number(time, 2),
                    number(time, 3),
                    number(time, 4),
                    number(time, 5),
                    number(time, 6));
            if (text.length() == (micros ? MICRO_TIME_LENGTH : TIME_LENGTH)
                    && time.end(4) - time.start(4) == 2
                    && time.start(8) < 0
                    && text.indexOf(',') < 0) {
                return text;
            }
            if (time.group(8) != null) {
                int hours = number(time, 9);
                int minutes = number(time, 10);
                if (hours > 24 || minutes > 60) {
                    return null;
                }
                int offset = hours * 60 + minutes;
                local = local.minusMinutes(time.group(8).equals("-") ? -offset : offset);
            }
            if (local.getYear() < 0 || local.getYear() > 9999) {
                return null; // nobody could read it again
            }
            return local.format(SECONDS) + (micros ? "." + time.group(7) : "") + "Z";
        } catch (DateTimeException e) {
            return null;
        }
    }

    private static int number(Matcher time, int group) {
        return Integer.parseInt(time.group(group));
    }

    /** Line breaks may stand anywhere; padding must be there. */
    private static String base64(String text) {
        String line = text.indexOf('\n') < 0 && text.indexOf('\r') < 0
                ? text
                : text.replace("\n", "").replace("\r", "");
        if (line.length() % 4 != 0) {
            return null;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(line);
            return line == text && !text.endsWith("=")
                    ? text
                    : Base64.getEncoder().encodeToString(bytes);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
