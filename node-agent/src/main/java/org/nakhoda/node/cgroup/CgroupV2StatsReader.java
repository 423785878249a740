package org.nakhoda.node.cgroup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.nakhoda.node.cgroup.CgroupStats.Share;
import org.nakhoda.node.cgroup.CgroupStats.Stall;

/** Version 2 of cgroups: one unified hierarchy. */
final class CgroupV2StatsReader implements CgroupStatsReader {
    private static final long NANOS = 1000;

    private final Path root;

    CgroupV2StatsReader(Path root) {
        this.root = root;
    }

    @Override
    public Optional<CgroupStats> usage(String group) {
        CgroupDirectory directory = CgroupDirectory.of(root, group);
        CgroupStats usage = new CgroupStats(
                cpu(directory), memory(directory), io(directory), tasks(directory), pressure(directory));
        return directory.exists() ? Optional.of(usage) : Optional.empty();
    }

    @Override
    public OptionalLong cpuNanos(String group) {
        Long micros = CgroupDirectory.of(root, group).table("cpu.stat").get("usage_usec");
        return micros == null ? OptionalLong.empty() : OptionalLong.of(micros * NANOS);
    }

    @Override
    public List<Long> processes(String group) {
        return CgroupDirectory.of(root, group).processes();
    }

    @Override
    public List<String> children(String group) {
        return CgroupDirectory.of(root, group).children();
    }

    private static CgroupStats.Cpu cpu(CgroupDirectory directory) {
        Map<String, Long> stat = directory.table("cpu.stat");
        String[] max = directory.text("cpu.max").split(" ");
        long weight = directory.number("cpu.weight");
        return new CgroupStats.Cpu(
                stat.getOrDefault("usage_usec", 0L) * NANOS,
                stat.getOrDefault("user_usec", 0L) * NANOS,
                stat.getOrDefault("system_usec", 0L) * NANOS,
                new CgroupStats.Throttling(
                        stat.getOrDefault("nr_periods", 0L),
                        stat.getOrDefault("nr_throttled", 0L),
                        stat.getOrDefault("throttled_usec", 0L) * NANOS,
                        stat.getOrDefault("nr_bursts", 0L),
                        stat.getOrDefault("burst_usec", 0L) * NANOS),
                weight == 0 ? 0 : CpuShareConversions.sharesOf(weight),
                max.length == 2 ? CgroupDirectory.number(max[1], 0) : 0,
                CgroupDirectory.number(max[0], 0));
    }

    private static CgroupStats.Memory memory(CgroupDirectory directory) {
        Map<String, Long> stat = directory.table("memory.stat");
        Map<String, Long> events = directory.table("memory.events");
        long cache = stat.getOrDefault("file", 0L);
        long anonymous = stat.getOrDefault("anon", 0L);
        // the root group has no memory.current
        long usage = CgroupDirectory.number(directory.text("memory.current"), anonymous + cache);
        return new CgroupStats.Memory(
                usage,
                directory.number("memory.peak"),
                cache,
                anonymous,
                directory.number("memory.swap.current"),
                stat.getOrDefault("file_mapped", 0L),
                stat.getOrDefault("kernel", 0L),
                stat.getOrDefault("active_file", 0L),
                stat.getOrDefault("inactive_file", 0L),
                stat.getOrDefault("pgfault", 0L),
                stat.getOrDefault("pgmajfault", 0L),
                events.getOrDefault("max", 0L),
                events.getOrDefault("oom_kill", 0L),
                directory.limit("memory.max"),
                directory.limit("memory.swap.max"),
                directory.limit("memory.min"));
    }

    /** Lines as {@code 254:0 rbytes=4096 wbytes=0 rios=1 wios=0}. */
    private static List<CgroupStats.DeviceIo> io(CgroupDirectory directory) {
        List<CgroupStats.DeviceIo> devices = new ArrayList<>();
        directory.text("io.stat").lines().forEach(line -> {
            String[] words = line.split(" ");
            Map<String, Long> counts = assignments(words);
            if (!counts.isEmpty()) {
                devices.add(new CgroupStats.DeviceIo(
                        words[0],
                        counts.getOrDefault("rios", 0L),
                        counts.getOrDefault("wios", 0L),
                        counts.getOrDefault("rbytes", 0L),
                        counts.getOrDefault("wbytes", 0L)));
            }
        });
        return devices;
    }

    private static Map<String, Long> assignments(String... words) {
        Map<String, Long> values = new HashMap<>();
        for (String word : words) {
            int sign = word.indexOf('=');
            if (sign > 0) {
                values.put(word.substring(0, sign), CgroupDirectory.number(word.substring(sign + 1), 0));
            }
        }
        return values;
    }

    private static CgroupStats.Tasks tasks(CgroupDirectory directory) {
        return new CgroupStats.Tasks(
                directory.processes().size(), directory.number("pids.current"), directory.limit("pids.max"));
    }

    private static Optional<CgroupStats.Pressure> pressure(CgroupDirectory directory) {
        Stall cpu = stall(directory.text("cpu.pressure"));
        Stall memory = stall(directory.text("memory.pressure"));
        Stall io = stall(directory.text("io.pressure"));
        return cpu == Stall.NONE && memory == Stall.NONE && io == Stall.NONE
                ? Optional.empty()
                : Optional.of(new CgroupStats.Pressure(cpu, memory, io));
    }

    /** Lines as {@code some avg10=0.12 avg60=0.05 avg300=0.01 total=123456}. */
    private static Stall stall(String text) {
        if (text.isEmpty()) {
            return Stall.NONE;
        }
        Share some = Share.NONE;
        Share full = Share.NONE;
        for (String line : text.split("\n")) {
            Share share = share(line);
            if (line.startsWith("some ")) {
                some = share;
            } else {
                full = share;
            }
        }
        return new Stall(some, full);
    }

    private static Share share(String line) {
        Map<String, String> values = new HashMap<>();
        for (String word : line.split(" ")) {
            int sign = word.indexOf('=');
            values.put(word.substring(0, Math.max(0, sign)), word.substring(sign + 1));
        }
        return new Share(
                Double.parseDouble(values.getOrDefault("avg10", "0")),
                Double.parseDouble(values.getOrDefault("avg60", "0")),
                Double.parseDouble(values.getOrDefault("avg300", "0")),
                Long.parseLong(values.getOrDefault("total", "0")));
    }
}
