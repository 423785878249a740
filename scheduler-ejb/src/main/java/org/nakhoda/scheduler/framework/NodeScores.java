package org.nakhoda.scheduler.framework;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.scheduler.framework.SchedulingDecision.Candidate;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** Adds up the scores of the feasible nodes. Of equals the one with the fewest pods is better, then the first by name. */
final class NodeScores {
    private static final int KEPT = 5;

    private final List<NodeInfo> nodes;
    private final long[] totals;
    private final Map<String, long[]> byPlugin = new LinkedHashMap<>();

    NodeScores(List<NodeInfo> nodes) {
        this.nodes = nodes;
        this.totals = new long[nodes.size()];
    }

    void add(String plugin, long[] scores, int weight) {
        for (int i = 0; i < scores.length; i++) {
            scores[i] *= weight;
            totals[i] += scores[i];
        }
        byPlugin.put(plugin, scores);
    }

    /** The best few, best first. */
    List<Candidate> best() {
        int[] best = new int[Math.min(KEPT, nodes.size())];
        for (int next = 0; next < nodes.size(); next++) {
            int place = Math.min(next, best.length);
            for (; place > 0 && isBetter(next, best[place - 1]); place--) {
                if (place < best.length) {
                    best[place] = best[place - 1];
                }
            }
            if (place < best.length) {
                best[place] = next;
            }
        }
        return Arrays.stream(best).mapToObj(this::candidate).toList();
    }

    private boolean isBetter(int one, int other) {
        if (totals[one] != totals[other]) {
            return totals[one] > totals[other];
        }
        int fuller = nodes.get(one).pods().size() - nodes.get(other).pods().size();
        return fuller != 0
                ? fuller < 0
                : nodes.get(one).name().compareTo(nodes.get(other).name()) < 0;
    }

    private Candidate candidate(int index) {
        Map<String, Long> scores = new LinkedHashMap<>();
        byPlugin.forEach((plugin, all) -> scores.put(plugin, all[index]));
        return new Candidate(nodes.get(index).name(), totals[index], scores);
    }
}
