package org.nakhoda.node.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Tracks which other nodes have stopped responding to this one. The cluster takes forty seconds to notice that a machine is gone, and until
 * then its endpoints would get their share of the connections.
 *
 * <pre>
 *   STRANGER ──answers──> HEARD ──misses twice──> SILENT ──answers──> HEARD
 * </pre>
 *
 * <p>A stranger is never taken for silent: something in between may swallow the question.
 */
final class UnreachableNodes {
    private static final int MISSES = 2;
    /** Of a large cluster a part is asked at a time, and those always that have missed a question. */
    private static final int MOST_AT_ONCE = 64;

    private final Object lock = new Object();

    /** Questions missed in a row, of each node that was ever heard. */
    @GuardedBy("lock")
    private final Map<String, Integer> misses = new HashMap<>();

    @GuardedBy("lock")
    private int next;

    /**
     * Asks once more.
     *
     * @param nodes all others, in a stable order
     * @param answering tells who of some nodes answers
     * @return those that have fallen silent by this, or speak again
     */
    Set<String> ask(List<String> nodes, UnaryOperator<Set<String>> answering) {
        Set<String> asked = due(nodes);
        Set<String> heard = answering.apply(asked);
        synchronized (lock) {
            Set<String> before = silentLocked();
            misses.keySet().retainAll(new HashSet<>(nodes));
            for (String node : asked) {
                if (heard.contains(node)) {
                    misses.put(node, 0);
                } else if (misses.containsKey(node)) {
                    misses.put(node, misses.get(node) + 1);
                }
            }
            Set<String> changed = new HashSet<>(before);
            Set<String> now = silentLocked();
            changed.removeAll(now);
            now.removeAll(before);
            changed.addAll(now);
            return changed;
        }
    }

    private Set<String> due(List<String> nodes) {
        synchronized (lock) {
            int from = next < nodes.size() ? next : 0;
            int to = Math.min(nodes.size(), from + MOST_AT_ONCE);
            next = to;
            Set<String> due = new HashSet<>(nodes.subList(from, to));
            for (String node : nodes) {
                if (misses.getOrDefault(node, 0) > 0) {
                    due.add(node);
                }
            }
            return due;
        }
    }

    boolean has(String node) {
        synchronized (lock) {
            return misses.getOrDefault(node, 0) >= MISSES;
        }
    }

    @GuardedBy("lock")
    private Set<String> silentLocked() {
        return misses.entrySet().stream()
                .filter(entry -> entry.getValue() >= MISSES)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
