package org.nakhoda.scheduler.snapshot;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/**
 * What is worked out over all nodes, and holds until one comes, goes, or changes its zone or images.
 *
 * @param images on how many nodes each is
 */
record NodeOrderAndImageIndex(Map<String, Integer> positions, Map<String, Integer> images) {
    static NodeOrderAndImageIndex of(Collection<NodeAttributes> nodes) {
        Map<String, Queue<String>> zones = new TreeMap<>();
        Map<String, Integer> images = new HashMap<>();
        for (NodeAttributes node : nodes) {
            zones.computeIfAbsent(node.zone(), zone -> new ArrayDeque<>()).add(node.name());
            node.images().keySet().forEach(image -> images.merge(image, 1, Integer::sum));
        }
        Map<String, Integer> positions = new HashMap<>();
        while (!zones.isEmpty()) {
            zones.values().forEach(zone -> positions.put(zone.remove(), positions.size()));
            zones.values().removeIf(Queue::isEmpty);
        }
        return new NodeOrderAndImageIndex(positions, images);
    }

    static boolean outlives(NodeAttributes before, NodeAttributes after) {
        return before.zone().equals(after.zone())
                && before.images().keySet().equals(after.images().keySet());
    }
}
