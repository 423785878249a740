package org.nakhoda.scheduler.framework;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** PreScore and Score: ranks the nodes that survived the filters. */
public interface ScorePlugin extends Plugin {
    /** The best score of a node. */
    long MAX_SCORE = 100;

    /** @return from 0 to {@link #MAX_SCORE} for each feasible node, in their order; empty if the plugin has no say about this pod */
    Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot);

    static long[] each(List<NodeInfo> nodes, ToLongFunction<NodeInfo> score) {
        long[] scores = new long[nodes.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score.applyAsLong(nodes.get(i));
        }
        return scores;
    }

    /** Scales so that the highest raw score becomes {@link #MAX_SCORE}; reversed, so that it becomes 0. */
    static long[] scaleToMax(long[] scores, boolean reverse) {
        long highest = 0;
        for (long score : scores) {
            highest = Math.max(highest, score);
        }
        for (int i = 0; i < scores.length; i++) {
            long scaled = highest == 0 ? 0 : scores[i] * MAX_SCORE / highest;
            scores[i] = reverse ? MAX_SCORE - scaled : scaled;
        }
        return scores;
    }
}
