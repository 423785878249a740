package org.nakhoda.config.settings;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;

/**
 * Whether Guaranteed pods get processors and memory of their own, and how these must lie to each other and to devices.
 *
 * @param reservedCpus the processors that no pod gets for itself; empty if the agent chooses them
 */
public record CpuMemoryTopologySettings(
        Policy cpuManager,
        Set<CpuOption> cpuManagerOptions,
        SortedSet<Integer> reservedCpus,
        Policy memoryManager,
        TopologyPolicy topologyManager,
        TopologyScope topologyScope) {
    private static final Pattern CPUS = Pattern.compile("(\\d{1,4})(?:-(\\d{1,4}))?");

    public enum Policy {
        NONE,
        STATIC
    }

    public enum CpuOption {
        FULL_PCPUS_ONLY,
        STRICT_CPU_RESERVATION,
        DISTRIBUTE_CPUS_ACROSS_NUMA,
        PREFER_ALIGN_CPUS_BY_UNCORECACHE
    }

    public enum TopologyPolicy {
        NONE,
        BEST_EFFORT,
        RESTRICTED,
        SINGLE_NUMA_NODE
    }

    public enum TopologyScope {
        CONTAINER,
        POD
    }

    /** As a setting spells it, such as {@code single-numa-node}. */
    public static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static CpuMemoryTopologySettings read(SettingsReader reader, ResourceList reserved, List<String> faults) {
        Set<CpuOption> options = EnumSet.noneOf(CpuOption.class);
        for (String item : reader.items(Setting.CPU_MANAGER_OPTIONS)) {
            reader.choice(Setting.CPU_MANAGER_OPTIONS, item, CpuOption.values(), CpuMemoryTopologySettings::text)
                    .ifPresent(options::add);
        }
        CpuMemoryTopologySettings read = new CpuMemoryTopologySettings(
                reader.choice(Setting.CPU_MANAGER, Policy.values(), CpuMemoryTopologySettings::text),
                Collections.unmodifiableSet(options),
                cpus(reader.items(Setting.RESERVED_CPUS), faults),
                reader.choice(Setting.MEMORY_MANAGER, Policy.values(), CpuMemoryTopologySettings::text),
                reader.choice(Setting.TOPOLOGY_MANAGER, TopologyPolicy.values(), CpuMemoryTopologySettings::text),
                reader.choice(Setting.TOPOLOGY_SCOPE, TopologyScope.values(), CpuMemoryTopologySettings::text));
        Quantity reservedCpu = reserved.asMap().get("cpu");
        if (read.cpuManager == Policy.STATIC
                && reader.text(Setting.RESERVED_CPUS).isEmpty()
                && (reservedCpu == null || reservedCpu.signum() == 0)) {
            faults.add("cpu-manager: static must leave at least one CPU for other pods; set reserved-cpus,"
                    + " such as 0, or reserved, such as cpu=1");
        }
        if (read.cpuManager == Policy.NONE && !options.isEmpty()) {
            faults.add("cpu-manager-options: requires cpu-manager=static");
        }
        if (options.containsAll(
                Set.of(CpuOption.DISTRIBUTE_CPUS_ACROSS_NUMA, CpuOption.PREFER_ALIGN_CPUS_BY_UNCORECACHE))) {
            faults.add("cpu-manager-options: distribute-cpus-across-numa and prefer-align-cpus-by-uncorecache"
                    + " cannot be used together");
        }
        return read;
    }

    private static SortedSet<Integer> cpus(List<String> items, List<String> faults) {
        SortedSet<Integer> cpus = new TreeSet<>();
        for (String item : items) {
            Matcher range = CPUS.matcher(item);
            int first = range.matches() ? Integer.parseInt(range.group(1)) : -1;
            int last = first >= 0 && range.group(2) != null ? Integer.parseInt(range.group(2)) : first;
            if (first < 0 || last < first) {
                faults.add("reserved-cpus: \"" + item + "\" is not a CPU number or range, such as 0,2-3");
            } else {
                IntStream.rangeClosed(first, last).forEach(cpus::add);
            }
        }
        return Collections.unmodifiableSortedSet(cpus);
    }
}
