package org.nakhoda.apiserver.transport.http;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** What the {@code Date} header says (RFC 9110, section 5.6.7), by which clients see whether their clock is right. */
final class HttpDate {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    private static volatile Second latest = Second.of(0);

    private HttpDate() {}

    /** Written once for all answers of a second. */
    private record Second(long number, String text) {
        static Second of(long number) {
            return new Second(number, FORMAT.format(Instant.ofEpochSecond(number)));
        }
    }

    static String now() {
        long number = Instant.now().getEpochSecond();
        Second known = latest;
        if (known.number() != number) {
            known = Second.of(number);
            latest = known;
        }
        return known.text();
    }
}
