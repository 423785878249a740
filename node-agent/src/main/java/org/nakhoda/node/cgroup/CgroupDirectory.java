package org.nakhoda.node.cgroup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The files of one cgroup in one hierarchy. Kernels differ in which they have: what is missing is empty or 0. */
record CgroupDirectory(Path path) {
    /** From here on a limit is none: the kernel rounds its greatest number down to whole pages. */
    private static final long UNLIMITED = 1L << 62;

    static CgroupDirectory of(Path hierarchy, String group) {
        return new CgroupDirectory(hierarchy.resolve(group.substring(1)));
    }

    boolean exists() {
        return Files.isDirectory(path);
    }

    String text(String file) {
        // in one read, which is what the kernel writes it for; Files.readString begins with a byte
        try (InputStream content = Files.newInputStream(path.resolve(file))) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "";
        }
    }

    long number(String file) {
        return number(text(file), 0);
    }

    /** 0 for no limit. */
    long limit(String file) {
        long value = number(file);
        return value >= UNLIMITED ? 0 : value;
    }

    /** Lines of a name and a number. */
    Map<String, Long> table(String file) {
        Map<String, Long> table = new HashMap<>();
        text(file).lines().forEach(line -> {
            int space = line.indexOf(' ');
            if (space > 0) {
                table.put(line.substring(0, space), number(line.substring(space + 1), 0));
            }
        });
        return table;
    }

    List<Long> processes() {
        return text("cgroup.procs").lines().map(line -> number(line, 0)).toList();
    }

    List<String> children() {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path, Files::isDirectory)) {
            entries.forEach(entry -> names.add(entry.getFileName().toString()));
        } catch (IOException | DirectoryIteratorException e) {
            return List.of();
        }
        return names;
    }

    /** What is no number, as {@code max}, is the other value. */
    static long number(String text, long otherwise) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }
}
