package org.nakhoda.node.topology;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The online CPUs and the memory of each NUMA node.
 *
 * @param memory the bytes of each NUMA node
 */
public record NumaTopology(List<Cpu> cpus, SortedMap<Integer, Long> memory) {
    /** Every combination of nodes is weighed, and more of them would have too many. It is Kubernetes' limit, too. */
    public static final int MOST_NODES = 8;

    private static final Pattern TOTAL = Pattern.compile("MemTotal:\\s+(\\d+) kB");

    /** A hardware thread. Its core and its last-level cache go by the numbers of their first threads. */
    public record Cpu(int id, int core, int cache, int node, int socket) {}

    public Set<Integer> nodes() {
        return memory.keySet();
    }

    public Set<Integer> ids() {
        return cpus.stream().map(Cpu::id).collect(Collectors.toSet());
    }

    /** The processors of some NUMA nodes. */
    public Set<Integer> on(Set<Integer> nodes) {
        return cpus.stream()
                .filter(cpu -> nodes.contains(cpu.node))
                .map(Cpu::id)
                .collect(Collectors.toSet());
    }

    /**
     * @param system {@code /sys/devices/system}
     * @param memoryBytes of the one node of a kernel that knows no NUMA
     */
    public static NumaTopology read(Path system, long memoryBytes) throws IOException {
        SortedMap<Integer, Long> memory = new TreeMap<>();
        Map<Integer, Integer> nodeOf = new HashMap<>();
        for (int node : ids(system.resolve("node/online"))) {
            Path directory = system.resolve("node/node" + node);
            Matcher total = TOTAL.matcher(Files.readString(directory.resolve("meminfo")));
            memory.put(node, total.find() ? 1024 * Long.parseLong(total.group(1)) : 0);
            ids(directory.resolve("cpulist")).forEach(cpu -> nodeOf.put(cpu, node));
        }
        if (memory.isEmpty()) {
            memory.put(0, memoryBytes);
        }
        List<Cpu> cpus = new ArrayList<>();
        for (int id : CpuSetList.parse(Files.readString(system.resolve("cpu/online")))) {
            Path directory = system.resolve("cpu/cpu" + id);
            int socket = first(directory.resolve("topology/core_siblings_list"), 0);
            cpus.add(new Cpu(
                    id,
                    first(directory.resolve("topology/thread_siblings_list"), id),
                    first(directory.resolve("cache/index3/shared_cpu_list"), socket),
                    nodeOf.getOrDefault(id, memory.firstKey()),
                    socket));
        }
        return new NumaTopology(List.copyOf(cpus), memory);
    }

    private static SortedSet<Integer> ids(Path file) throws IOException {
        return CpuSetList.parse(Files.exists(file) ? Files.readString(file) : "");
    }

    private static int first(Path file, int absent) throws IOException {
        return ids(file).stream().findFirst().orElse(absent);
    }
}
