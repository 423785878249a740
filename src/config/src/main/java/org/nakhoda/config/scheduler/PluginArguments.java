package org.nakhoda.config.scheduler;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.core.AffinityValidation;
import org.nakhoda.api.core.TopologySpreadValidation;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.api.schema.HandWrittenSchema;
import tools.jackson.databind.JsonNode;

/**
 * A profile's {@code pluginConfig}.
 *
 * @param balanced the resources that are to be used in like measure
 * @param addedAffinity a NodeAffinity
 * @param defaultConstraints a list of TopologySpreadConstraints; empty for Kubernetes' own
 * @param bindTimeout for a pod's volumes to be made
 * @param deviceTimeout for its devices to be attached
 */
public record PluginArguments(
        Fit fit,
        List<String> balanced,
        Optional<JsonNode> addedAffinity,
        Optional<JsonNode> defaultConstraints,
        PodAffinity podAffinity,
        Duration bindTimeout,
        UtilizationShape storageShape,
        Duration deviceTimeout,
        Preemption preemption) {

    public enum Strategy {
        LEAST_ALLOCATED,
        MOST_ALLOCATED,
        REQUESTED_TO_CAPACITY_RATIO
    }

    /**
     * @param weights by resource
     * @param shape for the strategy {@code REQUESTED_TO_CAPACITY_RATIO}
     */
    public record Fit(
            Strategy strategy,
            Map<String, Integer> weights,
            UtilizationShape shape,
            List<String> ignored,
            List<String> ignoredGroups) {
        /** Only extended resources can be. */
        public boolean ignores(String resource) {
            int slash = resource.indexOf('/');
            return slash > 0 && (ignored.contains(resource) || ignoredGroups.contains(resource.substring(0, slash)));
        }
    }

    /** @param hardWeight what the required affinity of a pod that is there weighs in scores */
    public record PodAffinity(int hardWeight, boolean ignorePreferredTermsOfExistingPods) {}

    /** The search ends when the larger of both is reached. */
    public record Preemption(int candidatesPercentage, int candidates) {}

    /** The arguments that nobody has taken yet. */
    private record UnusedArguments(Map<DefaultPlugin, ConfigField> left, ConfigField none) {
        ConfigField take(DefaultPlugin plugin, String fields) {
            return Objects.requireNonNullElse(left.remove(plugin), none).only((fields + " apiVersion kind").split(" "));
        }
    }

    static PluginArguments read(ConfigField list, List<String> ofExtenders) {
        Map<DefaultPlugin, ConfigField> stated = new EnumMap<>(DefaultPlugin.class);
        for (ConfigField one : list.items()) {
            DefaultPlugin.named(one.only("name", "args").at("name")).ifPresent(plugin -> {
                if (stated.put(plugin, one.at("args")) != null) {
                    one.at("name").fault(plugin + " is configured more than once");
                }
            });
        }
        UnusedArguments of = new UnusedArguments(stated, list.at("args"));
        ConfigField affinity =
                of.take(DefaultPlugin.INTER_POD_AFFINITY, "hardPodAffinityWeight ignorePreferredTermsOfExistingPods");
        ConfigField preemption =
                of.take(DefaultPlugin.DEFAULT_PREEMPTION, "minCandidateNodesPercentage minCandidateNodesAbsolute");
        ConfigField devices = of.take(DefaultPlugin.DYNAMIC_RESOURCES, "filterTimeout bindingTimeout");
        ConfigField volumes = of.take(DefaultPlugin.VOLUME_BINDING, "bindTimeoutSeconds shape");
        PluginArguments read = new PluginArguments(
                fit(
                        of.take(
                                DefaultPlugin.NODE_RESOURCES_FIT,
                                "scoringStrategy ignoredResources ignoredResourceGroups"),
                        ofExtenders),
                List.copyOf(weights(of.take(DefaultPlugin.NODE_RESOURCES_BALANCED_ALLOCATION, "resources"), 1)
                        .keySet()),
                addedAffinity(
                        of.take(DefaultPlugin.NODE_AFFINITY, "addedAffinity").at("addedAffinity")),
                constraints(of.take(DefaultPlugin.POD_TOPOLOGY_SPREAD, "defaultingType defaultConstraints")),
                new PodAffinity(
                        affinity.at("hardPodAffinityWeight").number(0, 100, 1),
                        affinity.at("ignorePreferredTermsOfExistingPods").flag()),
                Duration.ofSeconds(volumes.at("bindTimeoutSeconds").number(0, Integer.MAX_VALUE, 600)),
                UtilizationShape.read(volumes.at("shape")).orElse(UtilizationShape.LEAST_USED_FIRST),
                devices.at("bindingTimeout").duration(Duration.ofMinutes(10)),
                new Preemption(
                        preemption.at("minCandidateNodesPercentage").number(0, 100, 10),
                        preemption.at("minCandidateNodesAbsolute").number(0, Integer.MAX_VALUE, 100)));
        stated.forEach((plugin, arguments) -> arguments.fault(plugin + " takes no arguments"));
        return read;
    }

    private static Fit fit(ConfigField stated, List<String> ofExtenders) {
        ConfigField scoring = stated.at("scoringStrategy").only("type", "resources", "requestedToCapacityRatio");
        List<String> types = List.of("LeastAllocated", "MostAllocated", "RequestedToCapacityRatio");
        Strategy strategy =
                Strategy.values()[Math.max(0, types.indexOf(scoring.at("type").oneOf(types, types.get(0))))];
        ConfigField points =
                scoring.at("requestedToCapacityRatio").only("shape").at("shape");
        Optional<UtilizationShape> shape = UtilizationShape.read(points);
        if (shape.isEmpty() && strategy == Strategy.REQUESTED_TO_CAPACITY_RATIO) {
            points.fault("must have at least one point, such as {utilization: 100, score: 10}");
        }
        return new Fit(
                strategy,
                weights(scoring, 100),
                shape.orElse(UtilizationShape.LEAST_USED_FIRST),
                Stream.concat(texts(stated.at("ignoredResources")).stream(), ofExtenders.stream())
                        .toList(),
                texts(stated.at("ignoredResourceGroups")));
    }

    private static List<String> texts(ConfigField list) {
        return list.items().stream().map(one -> one.text(null)).toList();
    }

    private static Map<String, Integer> weights(ConfigField parent, int heaviest) {
        Map<String, Integer> weights = new LinkedHashMap<>();
        for (ConfigField one : parent.at("resources").items()) {
            weights.put(
                    one.only("name", "weight").at("name").text(null),
                    Math.max(1, one.at("weight").number(0, heaviest, 1)));
        }
        return weights.isEmpty() ? Map.of("cpu", 1, "memory", 1) : Collections.unmodifiableMap(weights);
    }

    private static Optional<JsonNode> addedAffinity(ConfigField stated) {
        if (!stated.isSet()) {
            return Optional.empty();
        }
        stated.validate(
                BuiltinSchemas.of("io.k8s.api.core.v1.NodeAffinity"),
                (path, errors) -> AffinityValidation.ofNodes(stated.value(), path, errors));
        return Optional.of(stated.value());
    }

    private static Optional<JsonNode> constraints(ConfigField stated) {
        ConfigField list = stated.at("defaultConstraints");
        if (!stated.at("defaultingType")
                .oneOf(List.of("System", "List"), "System")
                .equals("List")) {
            if (!list.value().isEmpty()) {
                list.fault("needs defaultingType: List");
            }
            return Optional.empty();
        }
        if (list.value().valueStream().anyMatch(one -> one.has("labelSelector"))) {
            list.fault("omit labelSelector: it is derived from each pod's Services and controller");
        } else {
            list.validate(
                    HandWrittenSchema.list("", BuiltinSchemas.of("io.k8s.api.core.v1.TopologySpreadConstraint")),
                    (path, errors) -> TopologySpreadValidation.validate(list.value(), path, errors));
        }
        return Optional.of(list.isSet() ? list.value() : Json.array());
    }
}
