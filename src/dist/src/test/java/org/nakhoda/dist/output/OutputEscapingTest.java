package org.nakhoda.dist.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Random;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.text.ControlCharacterSanitizer;

class OutputEscapingTest {
    private static final String CONTROL = "[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n\\t]]";
    private static final String[] PIECES = {
        "\n",
        "\r",
        "\u001b[2J",
        "\u009b",
        "\u0007",
        "\u0000",
        "\u007f",
        "\u0085",
        "\u2028",
        "\u202e",
        "\t",
        "%s",
        "ü",
        "😀",
        "FORGED"
    };

    private static Stream<String> hostileTexts() {
        Random random = new Random(18);
        return Stream.generate(() -> random.ints(random.nextInt(12), 0, PIECES.length)
                        .mapToObj(i -> PIECES[i])
                        .collect(Collectors.joining()))
                .limit(500);
    }

    @Test
    void no_message_or_exception_starts_a_log_record_of_its_own() {
        hostileTexts().forEach(text -> {
            LogRecord record = new LogRecord(Level.SEVERE, "GET /" + text + " failed");
            Exception error = new IllegalStateException(text);
            error.setStackTrace(new StackTraceElement[0]);
            record.setThrown(error);

            String logged = new LogFormatter().format(record);

            assertThat(logged).doesNotContainPattern(CONTROL).endsWith("\n");
            assertThat(logged.lines().skip(1)).allMatch(line -> line.startsWith(" "));
        });
    }

    @Test
    void no_control_character_reaches_the_terminal_even_byte_by_byte() {
        hostileTexts().forEach(text -> {
            ByteArrayOutputStream terminal = new ByteArrayOutputStream();
            PrintStream out = new EscapingPrintStream(new PrintStream(terminal, true, UTF_8));

            out.printf("%s%n", text);
            for (byte b : text.getBytes(UTF_8)) {
                out.write(b);
            }

            assertThat(terminal.toString(UTF_8)).doesNotContainPattern(CONTROL);
            assertThat(ControlCharacterSanitizer.line(text))
                    .doesNotContainPattern(CONTROL)
                    .doesNotContain("\n");
        });
    }

    @Test
    void ordinary_text_is_unchanged_and_an_escape_stays_visible() {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();

        new EscapingPrintStream(new PrintStream(terminal, true, UTF_8)).println("Grüße\t😀 \u001b[31m");

        assertThat(terminal.toString(UTF_8)).isEqualTo("Grüße\t😀 \\u001b[31m\n");
    }

    @Test
    void a_process_without_a_logging_configuration_escapes_its_log_too() {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getAnonymousLogger();
        logger.setUseParentHandlers(false);
        logger.addHandler(handler);

        LogFormatter.install(logger);
        logger.warning("a\u001b[2J\nFORGED");
        handler.close();

        assertThat(log.toString(UTF_8)).doesNotContainPattern(CONTROL).contains("\n    FORGED");
    }
}
