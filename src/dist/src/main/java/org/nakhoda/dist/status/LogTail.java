package org.nakhoda.dist.status;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reading logs from their end. */
public final class LogTail {
    private static final int BLOCK = 1 << 16;

    /** Frames of stack traces, and what Java says after it has said why it does not start. */
    private static final Pattern NOISE = Pattern.compile("^\\s+at |^\\s*\\.\\.\\. \\d+ (more|common)"
            + "|^Error: (Could not create the Java Virtual Machine|A fatal exception has occurred)");

    /** The time, the level and the name of who writes a line. */
    private static final Pattern LOGGED = Pattern.compile("^\\d{4}-\\d\\d-\\d\\dT\\S+ +[A-Z]+ +[\\w.$]+: ");

    /** containerd's lines are fields, of which one is for people. */
    private static final Pattern FIELD = Pattern.compile("\\bmsg=\"((?:[^\"\\\\]|\\\\.)*)\"");

    private static final Pattern EXCEPTION = Pattern.compile(
            "^(Caused by: |Exception in thread \"[^\"]*\" )?([a-z]\\w*\\.)+[A-Z][\\w$]*(Exception|Error): ");

    private LogTail() {}

    /** The last lines, or why there are none. */
    public static String tail(Path log, int lines) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(0, file.length() - BLOCK);
            byte[] end = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(end);
            List<String> all = new String(end, StandardCharsets.UTF_8).lines().toList();
            return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }

    /** The line at its end that tells why something failed, without the frames and the prefixes around it. */
    public static String reason(Path log) {
        List<String> told = tail(log, 80)
                .lines()
                .filter(line -> !line.isBlank() && !NOISE.matcher(line).find())
                .toList();
        String last = told.isEmpty() ? "" : told.get(told.size() - 1).strip();
        Matcher message = LOGGED.matcher(last);
        String text = message.find() ? last.substring(message.end()) : last;
        Matcher quoted = FIELD.matcher(text);
        return EXCEPTION.matcher(quoted.find() ? quoted.group(1) : text).replaceFirst("");
    }

    /** Copies what is appended from now on, until interrupted. A file that became shorter is read from its start. */
    public static void follow(Path log, OutputStream out) throws IOException, InterruptedException {
        long position = Files.exists(log) ? Files.size(log) : 0;
        byte[] block = new byte[BLOCK];
        while (true) {
            long size = Files.exists(log) ? Files.size(log) : 0;
            if (size < position) {
                position = 0;
            }
            if (size > position) {
                try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
                    file.seek(position);
                    int read;
                    while ((read = file.read(block)) > 0) {
                        out.write(block, 0, read);
                        position += read;
                    }
                }
                out.flush();
            }
            Thread.sleep(200);
        }
    }
}
