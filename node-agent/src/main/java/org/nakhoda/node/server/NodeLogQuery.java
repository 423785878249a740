package org.nakhoda.node.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.nakhoda.node.log.LogStream;

/** Which lines of one of the machine's logs are asked for. */
record NodeLogQuery(
        Optional<Instant> since,
        Optional<Instant> until,
        Optional<Pattern> pattern,
        Optional<Long> tail,
        Optional<Long> boot) {
    private static final long LONGEST_TAIL = 100_000;
    private static final int MAX_TAIL_BYTES = 32 << 20;
    private static final int MAX_LINE = 1 << 20;

    /** At a line's beginning, as Nakhoda, containerd, rsyslog and the journal write it. */
    private static final Pattern TIME =
            Pattern.compile("(?:time=\")?(\\d{4}-\\d\\d-\\d\\dT[\\d:.]+)(Z|[+-]\\d\\d:?\\d\\d)");

    static NodeLogQuery of(QueryParameters query) throws HttpErrorException {
        Optional<Long> tail = query.number("tailLines");
        if (tail.filter(count -> count < 0 || count > LONGEST_TAIL).isPresent()) {
            throw HttpErrorException.badRequest("tailLines must be from 0 to " + LONGEST_TAIL);
        }
        Optional<Long> boot = query.number("boot");
        if (boot.filter(number -> number > 0).isPresent()) {
            throw HttpErrorException.badRequest(
                    "boot must be 0 for the current boot, -1 for the previous one, and so on");
        }
        try {
            return new NodeLogQuery(
                    time(query, "sinceTime"),
                    time(query, "untilTime"),
                    query.text("pattern").map(Pattern::compile),
                    tail,
                    boot);
        } catch (PatternSyntaxException e) {
            throw HttpErrorException.badRequest("pattern is not a valid regular expression: " + e.getDescription());
        }
    }

    private static Optional<Instant> time(QueryParameters query, String name) throws HttpErrorException {
        try {
            return query.text(name).map(text -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            throw HttpErrorException.badRequest(name + " is not a timestamp such as 2026-01-31T12:00:00Z");
        }
    }

    /** A line without a time, as of a stack trace, has that of the one before. */
    void copy(InputStream log, LogStream.Sink sink) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(log, StandardCharsets.UTF_8));
        Deque<byte[]> last = new ArrayDeque<>();
        long bytes = 0;
        Optional<Instant> time = Optional.empty();
        for (String line = nextLine(lines); line != null; line = nextLine(lines)) {
            Optional<Instant> own = timeOf(line);
            time = own.isPresent() ? own : time;
            if (wants(line, time)) {
                byte[] encoded = (line + "\n").getBytes(StandardCharsets.UTF_8);
                if (tail.isEmpty()) {
                    sink.accept(encoded);
                    continue;
                }
                last.add(encoded);
                bytes += encoded.length;
                while (last.size() > tail.get() || bytes > MAX_TAIL_BYTES) {
                    bytes -= last.remove().length;
                }
            }
        }
        for (byte[] line : last) {
            sink.accept(line);
        }
    }

    /** @return at most {@link #MAX_LINE} characters of the line; null at the end of the log */
    private static String nextLine(BufferedReader log) throws IOException {
        StringBuilder line = new StringBuilder();
        int c = log.read();
        if (c < 0) {
            return null;
        }
        for (; c >= 0 && c != '\n'; c = log.read()) {
            if (line.length() < MAX_LINE) {
                line.append((char) c);
            }
        }
        return line.toString();
    }

    private boolean wants(String line, Optional<Instant> time) {
        boolean outside = time.filter(at -> since.filter(at::isBefore).isPresent()
                        || until.filter(at::isAfter).isPresent())
                .isPresent();
        return !outside && pattern.map(wanted -> wanted.matcher(line).find()).orElse(true);
    }

    private static Optional<Instant> timeOf(String line) {
        Matcher time = TIME.matcher(line);
        try {
            return time.lookingAt()
                    ? Optional.of(LocalDateTime.parse(time.group(1)).toInstant(ZoneOffset.of(time.group(2))))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
