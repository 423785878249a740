package org.nakhoda.bench.measure;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** What some processes of this machine, with their descendants, have used so far. */
public record ResourceUsage(double cpuSeconds, long memoryBytes, long diskBytes) {
    /** USER_HZ, the unit of /proc/PID/stat. */
    private static final double TICKS_PER_SECOND = 100;

    /** The position of utime among the fields after the command name. stime, cutime and cstime follow it. */
    private static final int UTIME = 11;

    /** Memory is the proportional set size, so that PostgreSQL's shared buffers count once. */
    public static ResourceUsage of(List<Long> pids, List<Path> directories) throws IOException {
        long ticks = 0;
        long memory = 0;
        for (long pid : withDescendants(pids)) {
            try {
                ticks += ticks(pid);
                memory += proportionalSetSize(pid);
            } catch (IOException e) {
                // A process that has just exited counts in its parent's CPU time.
                if (ProcessHandle.of(pid).isPresent()) {
                    throw e;
                }
            }
        }
        long disk = 0;
        for (Path directory : directories) {
            disk += size(directory);
        }
        return new ResourceUsage(ticks / TICKS_PER_SECOND, memory, disk);
    }

    private static List<Long> withDescendants(List<Long> pids) {
        return pids.stream()
                .map(pid -> ProcessHandle.of(pid)
                        .orElseThrow(() -> new IllegalStateException("process " + pid + " is not running")))
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .map(ProcessHandle::pid)
                .distinct()
                .toList();
    }

    private static long ticks(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        return Arrays.stream(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1), UTIME, UTIME + 4)
                .mapToLong(Long::parseLong)
                .sum();
    }

    private static long proportionalSetSize(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/smaps_rollup")).stream()
                .filter(line -> line.startsWith("Pss:"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static long size(Path directory) throws IOException {
        long[] total = {0};
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                total[0] += attributes.size();
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (file.equals(directory) || Files.exists(file)) {
                    throw e;
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return total[0];
    }
}
