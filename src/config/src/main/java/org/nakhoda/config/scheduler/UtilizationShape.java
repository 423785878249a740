package org.nakhoda.config.scheduler;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Scores a utilization. The points are joined by straight lines, and the score is constant beyond them.
 *
 * @param points scores from 0 to 10 by utilization in percent
 */
public record UtilizationShape(NavigableMap<Integer, Integer> points) {
    static final UtilizationShape LEAST_USED_FIRST = new UtilizationShape(new TreeMap<>(Map.of(0, 10, 100, 0)));

    public UtilizationShape {
        points = Collections.unmodifiableNavigableMap(new TreeMap<>(points));
    }

    /** Empty if the list is. */
    static Optional<UtilizationShape> read(ConfigField list) {
        NavigableMap<Integer, Integer> points = new TreeMap<>();
        for (ConfigField point : list.items()) {
            int least = points.isEmpty() ? 0 : points.lastKey() + 1;
            points.put(
                    point.only("utilization", "score").at("utilization").number(least, 100, least),
                    point.at("score").number(0, 10, 0));
        }
        return points.isEmpty() ? Optional.empty() : Optional.of(new UtilizationShape(points));
    }

    /** From 0 to 100. */
    public long score(int utilization) {
        Map.Entry<Integer, Integer> left = points.floorEntry(utilization);
        Map.Entry<Integer, Integer> right = points.higherEntry(utilization);
        if (left == null || right == null) {
            return 10L * (left == null ? right : left).getValue();
        }
        return 10L * left.getValue()
                + 10L
                        * (right.getValue() - left.getValue())
                        * (utilization - left.getKey())
                        / (right.getKey() - left.getKey());
    }
}
