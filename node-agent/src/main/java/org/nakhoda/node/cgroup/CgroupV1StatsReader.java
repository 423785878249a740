package org.nakhoda.node.cgroup;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Version 1 of cgroups: a hierarchy for each controller, or for several together, in all of which a cgroup has the same path. */
final class CgroupV1StatsReader implements CgroupStatsReader {
    /** The unit of {@code cpuacct.stat}: a hundredth of a second, whatever the kernel's own clock. */
    private static final long TICK_NANOS = 10_000_000;

    private final Path root;
    private final Map<String, Path> hierarchies = new HashMap<>();

    CgroupV1StatsReader(Path root) {
        this.root = root;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root, Files::isDirectory)) {
            for (Path entry : entries) {
                for (String controller : entry.getFileName().toString().split(",")) {
                    hierarchies.put(controller, entry);
                }
            }
        } catch (IOException e) {
            // a machine without control groups: every group is missing
            hierarchies.clear();
        }
    }

    private CgroupDirectory folder(String controller, String group) {
        return CgroupDirectory.of(hierarchies.getOrDefault(controller, root.resolve(controller)), group);
    }

    @Override
    public Optional<CgroupStats> usage(String group) {
        CgroupStats usage = new CgroupStats(cpu(group), memory(group), io(group), tasks(group), Optional.empty());
        // hierarchies lose a group one after the other
        boolean whole = Stream.of("cpu", "cpuacct", "memory")
                .filter(hierarchies::containsKey)
                .allMatch(controller -> folder(controller, group).exists());
        return whole && hierarchies.containsKey("cpuacct") ? Optional.of(usage) : Optional.empty();
    }

    @Override
    public OptionalLong cpuNanos(String group) {
        String nanos = folder("cpuacct", group).text("cpuacct.usage");
        return nanos.isEmpty() ? OptionalLong.empty() : OptionalLong.of(CgroupDirectory.number(nanos, 0));
    }

    @Override
    public List<Long> processes(String group) {
        return folder("cpuacct", group).processes();
    }

    @Override
    public List<String> children(String group) {
        return folder("cpuacct", group).children();
    }

    private CgroupStats.Cpu cpu(String group) {
        CgroupDirectory directory = folder("cpu", group);
        Map<String, Long> stat = directory.table("cpu.stat");
        Map<String, Long> times = folder("cpuacct", group).table("cpuacct.stat");
        return new CgroupStats.Cpu(
                cpuNanos(group).orElse(0),
                times.getOrDefault("user", 0L) * TICK_NANOS,
                times.getOrDefault("system", 0L) * TICK_NANOS,
                new CgroupStats.Throttling(
                        stat.getOrDefault("nr_periods", 0L),
                        stat.getOrDefault("nr_throttled", 0L),
                        stat.getOrDefault("throttled_time", 0L),
                        stat.getOrDefault("nr_bursts", 0L),
                        stat.getOrDefault("burst_time", 0L)),
                directory.number("cpu.shares"),
                directory.number("cpu.cfs_period_us"),
                Math.max(0, directory.number("cpu.cfs_quota_us")));
    }

    /** The figures that begin with {@code total_} are those of the groups below, too. */
    private CgroupStats.Memory memory(String group) {
        CgroupDirectory directory = folder("memory", group);
        Map<String, Long> stat = directory.table("memory.stat");
        return new CgroupStats.Memory(
                directory.number("memory.usage_in_bytes"),
                directory.number("memory.max_usage_in_bytes"),
                stat.getOrDefault("total_cache", 0L),
                stat.getOrDefault("total_rss", 0L),
                stat.getOrDefault("total_swap", 0L),
                stat.getOrDefault("total_mapped_file", 0L),
                directory.number("memory.kmem.usage_in_bytes"),
                stat.getOrDefault("total_active_file", 0L),
                stat.getOrDefault("total_inactive_file", 0L),
                stat.getOrDefault("total_pgfault", 0L),
                stat.getOrDefault("total_pgmajfault", 0L),
                directory.number("memory.failcnt"),
                directory.table("memory.oom_control").getOrDefault("oom_kill", 0L),
                directory.limit("memory.limit_in_bytes"),
                directory.limit("memory.memsw.limit_in_bytes"),
                directory.limit("memory.soft_limit_in_bytes"));
    }

    private List<CgroupStats.DeviceIo> io(String group) {
        CgroupDirectory directory = folder("blkio", group);
        Map<String, Map<String, Long>> operations = byDevice(directory, "blkio.throttle.io_serviced");
        Map<String, Map<String, Long>> bytes = byDevice(directory, "blkio.throttle.io_service_bytes");
        List<CgroupStats.DeviceIo> devices = new ArrayList<>();
        bytes.forEach((device, moved) -> {
            Map<String, Long> done = operations.getOrDefault(device, Map.of());
            devices.add(new CgroupStats.DeviceIo(
                    device,
                    done.getOrDefault("Read", 0L),
                    done.getOrDefault("Write", 0L),
                    moved.getOrDefault("Read", 0L),
                    moved.getOrDefault("Write", 0L)));
        });
        return devices;
    }

    /** Lines as {@code 254:0 Read 4096}; older kernels do not count the groups below. */
    private static Map<String, Map<String, Long>> byDevice(CgroupDirectory directory, String file) {
        String recursive = directory.text(file + "_recursive");
        Map<String, Map<String, Long>> devices = new TreeMap<>();
        (recursive.isEmpty() ? directory.text(file) : recursive).lines().forEach(line -> {
            String[] words = line.split(" ");
            if (words.length == 3) {
                devices.computeIfAbsent(words[0], device -> new HashMap<>())
                        .put(words[1], CgroupDirectory.number(words[2], 0));
            }
        });
        return devices;
    }

    private CgroupStats.Tasks tasks(String group) {
        CgroupDirectory directory = folder("pids", group);
        return new CgroupStats.Tasks(
                processes(group).size(), directory.number("pids.current"), directory.limit("pids.max"));
    }
}
