package org.nakhoda.node.deviceplugin;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.node.topology.TopologyHint;

/**
 * Chooses the devices of one resource for a container. Pure.
 *
 * @param listed all that the plugin has
 * @param free the healthy ones that nobody holds
 * @param left the healthy ones that the pod's init containers leave to it; they are taken first
 */
record DeviceSelection(List<PluginDevice> listed, List<PluginDevice> free, List<PluginDevice> left) {
    /** @param taken the devices that are certain; the rest is to be chosen from {@code candidates} */
    record Shortlist(int count, List<String> taken, List<String> candidates) {
        boolean leavesAChoice() {
            return taken.size() < count && taken.size() + candidates.size() > count;
        }

        /** A plugin's preference for what is no candidate does not count. */
        Set<String> completedBy(List<String> preferred) {
            return Stream.of(taken.stream(), preferred.stream().filter(candidates::contains), candidates.stream())
                    .flatMap(ids -> ids)
                    .distinct()
                    .limit(count)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }
    }

    static DeviceSelection of(List<PluginDevice> listed, Set<String> held, Set<String> left) {
        return new DeviceSelection(
                listed,
                listed.stream()
                        .filter(one -> one.healthy() && !held.contains(one.id()))
                        .toList(),
                listed.stream()
                        .filter(one -> one.healthy() && left.contains(one.id()))
                        .toList());
    }

    int available() {
        return free.size() + left.size();
    }

    Optional<List<TopologyHint>> hints(long count, Set<Integer> nodes) {
        if (listed.stream().allMatch(one -> one.nodes().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(TopologyHint.all(
                nodes,
                some -> near(listed, some).size() >= count,
                some -> left.stream().allMatch(one -> one.nodes().isEmpty() || one.isNear(some))
                        && near(free, some).size() + left.size() >= count));
    }

    /** @param count at most {@link #available} */
    Shortlist shortlist(int count, Set<Integer> near) {
        List<String> taken =
                new ArrayList<>(left.stream().limit(count).map(PluginDevice::id).toList());
        List<String> aligned = near(free, near);
        if (taken.size() + aligned.size() >= count) {
            return new Shortlist(count, taken, aligned);
        }
        taken.addAll(aligned);
        return new Shortlist(
                count,
                taken,
                free.stream()
                        .filter(one -> !one.isNear(near))
                        .map(PluginDevice::id)
                        .toList());
    }

    private static List<String> near(List<PluginDevice> devices, Set<Integer> nodes) {
        return devices.stream()
                .filter(one -> one.isNear(nodes))
                .map(PluginDevice::id)
                .toList();
    }
}
