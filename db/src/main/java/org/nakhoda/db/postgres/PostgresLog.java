package org.nakhoda.db.postgres;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a server writes to its log from a moment on. */
record PostgresLog(Path file, long from) {
    private static final int MOST = 1 << 16;

    /** Time and process. */
    private static final Pattern STAMP = Pattern.compile("^[-\\d]+ [:.\\d]+ \\S+ \\[\\d+] ");

    private static final Pattern GIVING_UP = Pattern.compile("^(FATAL|PANIC): +");
    private static final Pattern MORE = Pattern.compile("^(DETAIL|HINT): +");

    static PostgresLog fromNowOn(Path file) throws IOException {
        return new PostgresLog(file, Files.exists(file) ? Files.size(file) : 0);
    }

    /** Why it gave up, as it says itself; its last line if it does not. */
    String reason() throws IOException {
        List<String> lines = written()
                .lines()
                .map(line -> STAMP.matcher(line).replaceFirst(""))
                .toList();
        String reason = lines.stream()
                .dropWhile(line -> !GIVING_UP.matcher(line).find())
                .filter(line ->
                        GIVING_UP.matcher(line).find() || MORE.matcher(line).find())
                .map(line ->
                        MORE.matcher(GIVING_UP.matcher(line).replaceFirst("")).replaceFirst(""))
                .collect(Collectors.joining("; "));
        return reason.isEmpty() && !lines.isEmpty() ? lines.get(lines.size() - 1) : reason;
    }

    private String written() throws IOException {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            // one that was rotated meanwhile begins anew
            long begin = log.length() < from ? 0 : from;
            byte[] text = new byte[(int) Math.min(MOST, log.length() - begin)];
            log.seek(begin);
            log.readFully(text);
            return new String(text, StandardCharsets.UTF_8);
        }
    }
}
