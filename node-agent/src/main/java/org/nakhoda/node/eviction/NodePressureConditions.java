package org.nakhoda.node.eviction;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.client.pod.Tolerations;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.node.registration.PressureCondition;
import org.nakhoda.node.spec.PodSpecs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The node's pressure conditions. Each outlasts its cause by five minutes, or the pods that come back would bring it back; also over a
 * restart of the agent, unless that has brought other thresholds.
 */
public final class NodePressureConditions {
    private static final Logger LOG = LoggerFactory.getLogger(NodePressureConditions.class);
    private static final Duration LINGER = Duration.ofMinutes(5);
    private static final String THRESHOLDS = "thresholds";

    private final Map<PressureCondition, Instant> lastSeen = new ConcurrentHashMap<>();
    private final Path file;
    private final String thresholds;
    private final InstantSource clock;

    public NodePressureConditions(Path file, NodeSettings settings, InstantSource clock) {
        this.file = file;
        this.thresholds = String.join(
                " ",
                settings.thresholdsText(),
                NodeSettings.text(settings.soft().thresholds()),
                settings.reservedText());
        this.clock = clock;
        if (Files.exists(file)) {
            recall();
        }
    }

    private void recall() {
        try {
            JsonNode kept = Json.parse(Files.readAllBytes(file));
            for (PressureCondition kind : PressureCondition.values()) {
                if (kept.path(THRESHOLDS).asString("").equals(thresholds)) {
                    Timestamps.parse(kept.path(kind.type()).asString(""))
                            .filter(at -> !at.isAfter(clock.instant()))
                            .ifPresent(at -> lastSeen.put(kind, at));
                }
            }
        } catch (IOException | JacksonException e) {
            LOG.warn("Failed to read {}, discarding the earlier pressure conditions: {}", file, e.getMessage());
        }
    }

    /** @return whether it did not hold before */
    boolean seen(PressureCondition condition) {
        boolean fresh = !conditions().contains(condition);
        lastSeen.put(condition, clock.instant());
        ObjectNode kept = Json.object().put(THRESHOLDS, thresholds);
        lastSeen.forEach((kind, at) -> kept.put(kind.type(), Timestamps.time(at)));
        try {
            PrivateFiles.write(file, Json.bytes(kept));
        } catch (IOException e) {
            LOG.debug("Failed to save the pressure conditions in {}: {}", file, e.toString());
        }
        return fresh;
    }

    /** Those that hold. */
    public Set<PressureCondition> conditions() {
        Instant since = clock.instant().minus(LINGER);
        return lastSeen.entrySet().stream()
                .filter(one -> one.getValue().isAfter(since))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Short of memory alone, the node still takes pods that request some resource, or tolerate that. */
    public Optional<String> refusal(Pod pod) {
        Set<PressureCondition> conditions = conditions();
        boolean taken = conditions.isEmpty()
                || PodSpecs.isCritical(pod)
                || (conditions.equals(Set.of(PressureCondition.MEMORY))
                        && (PodResourceRequirements.qosClass(pod) != QosClass.BEST_EFFORT
                                || Tolerations.tolerate(
                                        pod.getSpec().getTolerations(),
                                        new TaintBuilder()
                                                .withKey("node.kubernetes.io/memory-pressure")
                                                .withEffect(Tolerations.NO_SCHEDULE)
                                                .build())));
        return taken
                ? Optional.empty()
                : Optional.of("The node had condition: ["
                        + conditions.stream()
                                .map(PressureCondition::type)
                                .sorted()
                                .collect(Collectors.joining(" "))
                        + "]. ");
    }
}
