package org.nakhoda.node.cpu;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.CpuOption;
import org.nakhoda.node.topology.InsufficientResourcesException;
import org.nakhoda.node.topology.NumaTopology;
import org.nakhoda.node.topology.NumaTopology.Cpu;

/**
 * Chooses which of the free CPUs a container gets. Pure. From sockets and NUMA nodes down to cores, it takes those units whole that are
 * wholly free, and the rest from the fullest unit that has it, so that large pieces stay for large requests.
 */
final class CpuSelector {
    private final NumaTopology hardware;
    private final Set<CpuOption> options;
    private final List<Function<Cpu, Integer>> levels = new ArrayList<>();
    private final Map<Integer, List<Cpu>> cores;

    CpuSelector(NumaTopology hardware, Set<CpuOption> options) {
        this.hardware = hardware;
        this.options = options;
        this.cores = grouped(hardware.cpus(), Cpu::core);
        levels.add(Cpu::socket);
        boolean socketsInNodes = grouped(hardware.cpus(), Cpu::node).size()
                < grouped(hardware.cpus(), Cpu::socket).size();
        levels.add(socketsInNodes ? 0 : 1, Cpu::node);
        if (options.contains(CpuOption.PREFER_ALIGN_CPUS_BY_UNCORECACHE)) {
            levels.add(Cpu::cache);
        }
        levels.add(Cpu::core);
    }

    /** With {@code full-pcpus-only}, a core of which one thread is taken is no use. */
    Set<Integer> usable(Set<Integer> free) {
        return hardware.cpus().stream()
                .filter(cpu -> free.contains(cpu.id()))
                .filter(cpu -> !wholeCores() || free.containsAll(ids(cores.get(cpu.core()))))
                .map(Cpu::id)
                .collect(Collectors.toSet());
    }

    /**
     * @param free with those of {@code left}
     * @param left by the pod's init containers; they are taken first
     * @param near the NUMA nodes that are taken from first; none if any will do
     */
    Set<Integer> take(int count, Set<Integer> free, Set<Integer> left, Set<Integer> near)
            throws InsufficientResourcesException {
        Set<Integer> usable = usable(free);
        if (count > free.size()) {
            throw InsufficientResourcesException.unexpected(
                    "not enough cpus available to satisfy request: requested=" + count + ", available=" + free.size());
        }
        if (count % step() != 0) {
            throw split("requested " + count + " cpus not multiple cpus per core = " + step());
        }
        Predicate<Cpu> aligned = cpu -> near.isEmpty() || near.contains(cpu.node());
        Set<Integer> taken = new HashSet<>();
        for (Predicate<Cpu> first :
                List.<Predicate<Cpu>>of(aligned.and(cpu -> left.contains(cpu.id())), aligned, cpu -> true)) {
            List<Cpu> some = hardware.cpus().stream()
                    .filter(first.and(cpu -> usable.contains(cpu.id()) && !taken.contains(cpu.id())))
                    .toList();
            taken.addAll(ids(from(some, Math.min(some.size(), count - taken.size()))));
        }
        if (taken.size() < count || !usable(taken).equals(taken)) {
            throw split("not enough free physical CPUs: available physical CPUs = " + usable.size()
                    + ", requested CPUs = " + count);
        }
        return taken;
    }

    private static InsufficientResourcesException split(String cause) {
        return new InsufficientResourcesException("SMTAlignmentError", "SMT Alignment Error: " + cause);
    }

    private boolean wholeCores() {
        return options.contains(CpuOption.FULL_PCPUS_ONLY);
    }

    private int step() {
        return wholeCores() ? cores.values().stream().mapToInt(List::size).max().orElse(1) : 1;
    }

    private List<Cpu> from(List<Cpu> free, int count) {
        return options.contains(CpuOption.DISTRIBUTE_CPUS_ACROSS_NUMA) ? spread(free, count) : packed(free, count, 0);
    }

    /** Evenly over the fewest NUMA nodes that allow it; what does not divide goes to those that have most. */
    private List<Cpu> spread(List<Cpu> free, int count) {
        List<List<Cpu>> nodes = grouped(free, Cpu::node).values().stream()
                .sorted(Comparator.comparing(node -> -node.size()))
                .toList();
        boolean oneWillDo = nodes.isEmpty() || nodes.get(0).size() >= count;
        int units = count / step();
        for (int width = 2; !oneWillDo && width <= nodes.size(); width++) {
            List<Cpu> taken = new ArrayList<>();
            for (int i = 0; i < width; i++) {
                int share = step() * (units / width + (i < units % width ? 1 : 0));
                taken.addAll(packed(nodes.get(i), Math.min(share, nodes.get(i).size()), 0));
            }
            if (taken.size() == count) {
                return taken;
            }
        }
        return packed(free, count, 0);
    }

    /** @param free at least {@code count} */
    private List<Cpu> packed(List<Cpu> free, int count, int level) {
        if (level == levels.size()) {
            return free.subList(0, count);
        }
        Function<Cpu, Integer> unit = levels.get(level);
        Map<Integer, List<Cpu>> whole = grouped(hardware.cpus(), unit);
        List<List<Cpu>> units = new ArrayList<>(grouped(free, unit).values());
        units.sort(Comparator.comparing(some -> -some.size()));
        List<Cpu> taken = new ArrayList<>();
        for (List<Cpu> some : List.copyOf(units)) {
            if (some.size() <= count - taken.size() && some.equals(whole.get(unit.apply(some.get(0))))) {
                taken.addAll(some);
                units.remove(some);
            }
        }
        while (taken.size() < count) {
            int rest = count - taken.size();
            List<Cpu> next = units.stream()
                    .filter(some -> some.size() >= rest)
                    .min(Comparator.comparing(List::size))
                    .orElse(units.get(0));
            units.remove(next);
            taken.addAll(packed(next, Math.min(rest, next.size()), level + 1));
        }
        return taken;
    }

    private static Map<Integer, List<Cpu>> grouped(List<Cpu> cpus, Function<Cpu, Integer> unit) {
        return cpus.stream().collect(Collectors.groupingBy(unit, TreeMap::new, Collectors.toList()));
    }

    private static List<Integer> ids(List<Cpu> cpus) {
        return cpus.stream().map(Cpu::id).toList();
    }
}
