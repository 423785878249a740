package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The metrics that the agents have reported, by node. Holds two samples of each node and of each container that runs, and the hours, whose
 * size {@link UsageHistory} bounds. One thread at a time learns of one node; anybody reads.
 */
final class ResourceMetricsCache {
    /** For how long figures are current once a node has fallen silent: as long as a node may be silent before it is not ready. */
    private static final Duration CURRENT = Duration.ofSeconds(40);

    private final Map<String, NodeTracks> nodes = new ConcurrentHashMap<>();

    /**
     * @param heard when the agent answered last, by this master's clock
     * @param curves how many hours there are of it
     */
    private record NodeTracks(
            Instant heard, Optional<TrackedUsage> node, Map<PodName, Map<String, TrackedUsage>> pods, int curves) {
        static final NodeTracks NONE = new NodeTracks(Instant.EPOCH, Optional.empty(), Map.of(), 0);
    }

    void learn(String node, AgentResourceMetrics report, Instant now) {
        int points = UsageHistory.pointsEach(
                nodes.values().stream().mapToInt(NodeTracks::curves).sum());
        NodeTracks known = nodes.getOrDefault(node, NodeTracks.NONE);
        Map<PodName, Map<String, TrackedUsage>> pods = new HashMap<>();
        report.pods().forEach((pod, containers) -> {
            Map<String, TrackedUsage> before = known.pods().getOrDefault(pod, Map.of());
            Map<String, TrackedUsage> tracks = new TreeMap<>();
            containers.forEach((name, sample) -> tracks.put(name, next(before.get(name), sample, points)));
            pods.put(pod, tracks);
        });
        Optional<TrackedUsage> whole =
                report.node().map(sample -> next(known.node().orElse(null), sample, points));
        int curves = 1 + pods.values().stream().mapToInt(Map::size).sum();
        nodes.put(node, new NodeTracks(now, whole, pods, curves));
    }

    private static TrackedUsage next(TrackedUsage known, UsageSample sample, int points) {
        return known == null ? TrackedUsage.of(sample, points) : known.next(sample, points);
    }

    /** Forgets all other nodes. */
    void retain(Collection<String> names) {
        nodes.keySet().retainAll(names);
    }

    Optional<ResourceUsage> node(String name, Instant now) {
        return current(name, now).flatMap(NodeTracks::node).flatMap(TrackedUsage::usage);
    }

    /**
     * What the containers of a pod use, by name. Empty as long as one of them has no figure: whoever adds them up, such as an
     * autoscaler, would take a part for the whole.
     */
    Optional<Map<String, ResourceUsage>> pod(String node, PodName pod, Instant now) {
        Map<String, TrackedUsage> tracks = current(node, now)
                .map(NodeTracks::pods)
                .map(pods -> pods.get(pod))
                .orElse(Map.of());
        Map<String, ResourceUsage> usages = new TreeMap<>();
        tracks.forEach((name, track) -> track.usage().ifPresent(usage -> usages.put(name, usage)));
        return tracks.isEmpty() || usages.size() < tracks.size() ? Optional.empty() : Optional.of(usages);
    }

    /** Adds a node's hour, also if the node has fallen silent. */
    void addNode(String name, SummedUsageSeries curve) {
        NodeTracks tracks = nodes.getOrDefault(name, NodeTracks.NONE);
        tracks.node().ifPresent(track -> curve.add(track, tracks.heard()));
    }

    /** Adds the hours of a pod's containers. */
    void addPod(String node, PodName pod, SummedUsageSeries curve) {
        NodeTracks tracks = nodes.getOrDefault(node, NodeTracks.NONE);
        tracks.pods().getOrDefault(pod, Map.of()).values().forEach(track -> curve.add(track, tracks.heard()));
    }

    private Optional<NodeTracks> current(String node, Instant now) {
        return Optional.ofNullable(nodes.get(node))
                .filter(tracks -> tracks.heard().plus(CURRENT).isAfter(now));
    }
}
