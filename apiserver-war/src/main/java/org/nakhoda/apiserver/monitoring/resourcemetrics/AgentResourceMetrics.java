package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What an agent's page {@code /metrics/resource} says.
 *
 * @param node empty if the page lacks CPU or memory of the node
 * @param pods samples by the names of containers; containers without memory do not run, and are left out
 */
record AgentResourceMetrics(Optional<UsageSample> node, Map<PodName, Map<String, UsageSample>> pods) {
    private static final double NANOS = 1e9;
    /** What metrics count in seconds; more cannot be counted in nanoseconds. */
    private static final double LONGEST_SECONDS = 9e9;

    /** The lines of one node or container, gathered. */
    private static final class Draft {
        private Duration cpu;
        private Instant time;
        private long memoryBytes;
        private Instant started = Instant.EPOCH;

        Optional<UsageSample> sample() {
            return cpu == null || memoryBytes <= 0
                    ? Optional.empty()
                    : Optional.of(new UsageSample(time, cpu, memoryBytes, started));
        }
    }

    /**
     * Reads what it knows of a page and passes over the rest.
     *
     * @param now the time of samples without one
     */
    static AgentResourceMetrics of(String page, Instant now) {
        Draft node = new Draft();
        Map<PodName, Map<String, Draft>> containers = new HashMap<>();
        page.lines().map(PrometheusSample::parse).flatMap(Optional::stream).forEach(line -> {
            if (line.name().startsWith("node_")) {
                fill(node, line, line.name().substring("node_".length()), now);
            } else if (line.name().startsWith("container_")
                    && !line.label("container").isEmpty()) {
                Draft container = containers
                        .computeIfAbsent(
                                new PodName(line.label("namespace"), line.label("pod")), pod -> new HashMap<>())
                        .computeIfAbsent(line.label("container"), name -> new Draft());
                fill(container, line, line.name().substring("container_".length()), now);
            }
        });
        Map<PodName, Map<String, UsageSample>> pods = new HashMap<>();
        containers.forEach((pod, drafts) -> {
            Map<String, UsageSample> samples = new HashMap<>();
            drafts.forEach((name, draft) -> draft.sample().ifPresent(sample -> samples.put(name, sample)));
            if (!samples.isEmpty()) {
                pods.put(pod, samples);
            }
        });
        return new AgentResourceMetrics(node.sample(), pods);
    }

    private static void fill(Draft draft, PrometheusSample line, String what, Instant now) {
        switch (what) {
            case "cpu_usage_seconds_total" -> {
                draft.cpu = duration(line.value());
                draft.time = line.time().orElse(now);
            }
            case "memory_working_set_bytes" -> draft.memoryBytes = (long) line.value();
            case "start_time_seconds" -> draft.started = Instant.EPOCH.plus(duration(line.value()));
            default -> {}
        }
    }

    private static Duration duration(double seconds) {
        return Duration.ofNanos((long) (Math.max(0, Math.min(seconds, LONGEST_SECONDS)) * NANOS));
    }
}
