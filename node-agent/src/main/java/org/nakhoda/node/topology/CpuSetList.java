package org.nakhoda.node.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A list of CPUs or NUMA nodes in the kernel's notation: {@code 0,2-3}. */
public final class CpuSetList {
    private CpuSetList() {}

    public static SortedSet<Integer> parse(String text) {
        SortedSet<Integer> ids = new TreeSet<>();
        for (String item : text.strip().split(",", -1)) {
            if (!item.isEmpty()) {
                String[] ends = item.split("-", 2);
                IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                        .forEach(ids::add);
            }
        }
        return ids;
    }

    public static String text(Set<Integer> ids) {
        List<String> ranges = new ArrayList<>();
        for (int first : new TreeSet<>(ids)) {
            if (!ids.contains(first - 1)) {
                int last = first;
                while (ids.contains(last + 1)) {
                    last++;
                }
                ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
            }
        }
        return String.join(",", ranges);
    }
}
