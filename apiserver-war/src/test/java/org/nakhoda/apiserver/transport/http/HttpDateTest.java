package org.nakhoda.apiserver.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

class HttpDateTest {
    @Test
    void itIsTheTimeInTheFormThatClientsRead() {
        Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String text = HttpDate.now();
        Instant after = Instant.now();

        assertThat(text).hasSize("Sun, 06 Nov 1994 08:49:37 GMT".length());
        assertThat(Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text)))
                .isBetween(before, after);
    }
}
