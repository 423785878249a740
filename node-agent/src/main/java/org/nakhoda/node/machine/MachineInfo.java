package org.nakhoda.node.machine;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.node.spec.HugePages;

/** Facts about the machine, out of {@code /proc}, {@code /sys} and {@code /etc}. */
public final class MachineInfo {
    private static final long KIB = 1024;

    private MachineInfo() {}

    public static long memoryBytes() {
        return memory("MemTotal:");
    }

    public static long availableMemoryBytes() {
        return memory("MemAvailable:");
    }

    /** The bytes that are set aside, by each size that the kernel knows. */
    public static Map<HugePages, Long> hugePages() {
        Map<HugePages, Long> bytes = new TreeMap<>(Comparator.comparingLong(HugePages::pageBytes));
        File[] directories = new File("/sys/kernel/mm/hugepages").listFiles();
        for (File directory : directories == null ? new File[0] : directories) {
            // as in hugepages-2048kB
            long page = Long.parseLong(directory.getName().replaceAll("\\D", "")) * KIB;
            String count = read(directory + "/nr_hugepages");
            bytes.put(new HugePages(page), count.isEmpty() ? 0 : Long.parseLong(count) * page);
        }
        return bytes;
    }

    public static long swapBytes() {
        return memory("SwapTotal:");
    }

    public static long freeSwapBytes() {
        return memory("SwapFree:");
    }

    private static long memory(String key) {
        return bytes("/proc/meminfo", key);
    }

    private static long bytes(String file, String key) {
        try (Stream<String> lines = Files.lines(Path.of(file))) {
            return lines.filter(line -> line.startsWith(key))
                    .mapToLong(line ->
                            Long.parseLong(line.substring(key.length()).strip().split(" ")[0]) * KIB)
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return 0;
        }
    }

    /** How long all processors together have worked since the machine was started. */
    public static double cpuSeconds() {
        // user, nice, system, idle, iowait, irq, softirq, steal: in hundredths of a second, whatever the kernel's own
        // clock
        String[] times = read("/proc/stat").lines().findFirst().orElse("").split("\\s+");
        double sum = 0;
        for (int i = 1; i < Math.min(times.length, 9); i++) {
            sum += i == 4 || i == 5 ? 0 : Long.parseLong(times[i]);
        }
        return sum / 100;
    }

    public static Instant bootTime() {
        return read("/proc/stat")
                .lines()
                .filter(line -> line.startsWith("btime "))
                .map(line -> Instant.ofEpochSecond(Long.parseLong(line.substring("btime ".length()))))
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    /** How many processes and threads there may be at once. */
    public static long processLimit() {
        return Stream.of("/proc/sys/kernel/pid_max", "/proc/sys/kernel/threads-max")
                .map(MachineInfo::read)
                .filter(limit -> !limit.isEmpty())
                .mapToLong(Long::parseLong)
                .min()
                .orElse(0);
    }

    /** How many processes and threads there are. */
    public static long processes() {
        // as in "0.20 0.18 0.12 1/80 11206"
        String[] load = read("/proc/loadavg").split("[ /]");
        return load.length > 4 ? Long.parseLong(load[4]) : 0;
    }

    /** Disks and their parts as {@code /dev/NAME}, by {@code MAJOR:MINOR}. */
    public static Map<String, String> disks() {
        Map<String, String> disks = new HashMap<>();
        read("/proc/partitions")
                .lines()
                .map(line -> line.strip().split("\\s+"))
                .filter(words -> words.length == 4 && Character.isDigit(words[0].charAt(0)))
                .forEach(words -> disks.put(words[0] + ":" + words[1], "/dev/" + words[3]));
        return disks;
    }

    /** One place for each disk or part that is mounted. */
    public static List<Path> diskMounts() {
        Map<String, Path> places = new LinkedHashMap<>();
        read("/proc/self/mounts")
                .lines()
                .map(line -> line.split(" "))
                .filter(words -> words[0].startsWith("/dev/"))
                .forEach(words -> places.putIfAbsent(words[0], Path.of(words[1].replace("\\040", " "))));
        return List.copyOf(places.values());
    }

    public static int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    public static String architecture() {
        String arch = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
        return switch (arch) {
            case "x86_64", "amd64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> arch;
        };
    }

    public static String kernel() {
        return read("/proc/sys/kernel/osrelease");
    }

    public static String osImage() {
        try (Stream<String> lines = Files.lines(Path.of("/etc/os-release"))) {
            return lines.filter(line -> line.startsWith("PRETTY_NAME="))
                    .map(line -> line.substring("PRETTY_NAME=".length()).replace("\"", ""))
                    .findFirst()
                    .orElse("Linux");
        } catch (IOException e) {
            return "Linux";
        }
    }

    public static String machineId() {
        return read("/etc/machine-id");
    }

    public static String bootId() {
        return read("/proc/sys/kernel/random/boot_id");
    }

    public static String systemUuid() {
        String uuid = read("/sys/class/dmi/id/product_uuid");
        return uuid.isEmpty() ? machineId() : uuid;
    }

    private static String read(String file) {
        // not by Files.readString: its first read is of one byte, after which some files of /proc/sys say no more
        try (InputStream content = Files.newInputStream(Path.of(file))) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** Memory that is set aside for huge pages. No cgroup counts it as used, and ordinary pages cannot use it. */
    public static long hugePageBytes() {
        return hugePages().values().stream().mapToLong(Long::longValue).sum();
    }
}
