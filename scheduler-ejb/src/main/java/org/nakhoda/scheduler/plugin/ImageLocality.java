package org.nakhoda.scheduler.plugin;

import java.util.List;
import java.util.Optional;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/**
 * Prefers nodes that have the pod's images already, by size. An image counts less the fewer nodes have it, so that one
 * node that happens to have a large image does not draw all its pods.
 */
public final class ImageLocality implements ScorePlugin {
    private static final long LEAST = 23L << 20;
    private static final long MOST_PER_CONTAINER = 1000L << 20;

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        List<String> present = pod.wishes().images().stream()
                .map(ImageLocality::normalized)
                .filter(image -> snapshot.nodesWithImage(image) > 0)
                .toList();
        if (present.isEmpty()) {
            return Optional.empty();
        }
        long most = MOST_PER_CONTAINER * pod.wishes().images().size();
        return Optional.of(ScorePlugin.each(feasible, node -> {
            long sum = 0;
            for (String image : present) {
                sum += node.facts().images().getOrDefault(image, 0L)
                        * snapshot.nodesWithImage(image)
                        / snapshot.nodes().size();
            }
            return (Math.max(LEAST, Math.min(most, sum)) - LEAST) * MAX_SCORE / (most - LEAST);
        }));
    }

    /** Runtimes report images with a tag; a name without one means {@code latest}. */
    private static String normalized(String image) {
        return image.lastIndexOf(':') <= image.lastIndexOf('/') ? image + ":latest" : image;
    }
}
