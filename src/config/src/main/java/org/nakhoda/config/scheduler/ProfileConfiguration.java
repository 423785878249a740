package org.nakhoda.config.scheduler;

import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which plugins run under one scheduler's name, and how.
 *
 * @param percentageOfNodesToScore 0 for the fewer the more there are
 */
public record ProfileConfiguration(
        String schedulerName,
        int percentageOfNodesToScore,
        Map<ExtensionPoint, Map<DefaultPlugin, Integer>> plugins,
        PluginArguments arguments) {
    public static final String DEFAULT_NAME = "default-scheduler";

    private static final String MULTI_POINT = "multiPoint";
    private static final int HEAVIEST = 1_000_000;

    /** In their order, with their weights. */
    public Map<DefaultPlugin, Integer> at(ExtensionPoint point) {
        return plugins.get(point);
    }

    /** @param ofExtenders resources that these look after */
    static ProfileConfiguration read(ConfigField profile, boolean alone, int percentage, List<String> ofExtenders) {
        profile.only("schedulerName", "percentageOfNodesToScore", "plugins", "pluginConfig");
        return new ProfileConfiguration(
                profile.at("schedulerName").text(alone ? DEFAULT_NAME : null),
                profile.at("percentageOfNodesToScore").number(0, 100, percentage),
                plugins(profile.at("plugins")),
                PluginArguments.read(profile.at("pluginConfig"), ofExtenders));
    }

    private static Map<ExtensionPoint, Map<DefaultPlugin, Integer>> plugins(ConfigField stated) {
        stated.only(Stream.concat(
                        Stream.of(MULTI_POINT),
                        Stream.of(ExtensionPoint.values()).map(ExtensionPoint::field))
                .toArray(String[]::new));
        Map<DefaultPlugin, Integer> everywhere = new LinkedHashMap<>();
        Stream.of(DefaultPlugin.values()).forEach(plugin -> everywhere.put(plugin, plugin.weight()));
        everywhere.keySet().removeAll(disabled(stated.at(MULTI_POINT)));
        everywhere.putAll(enabled(stated.at(MULTI_POINT)));
        Map<ExtensionPoint, Map<DefaultPlugin, Integer>> all = new EnumMap<>(ExtensionPoint.class);
        for (ExtensionPoint point : ExtensionPoint.values()) {
            ConfigField here = stated.at(point.field());
            Map<DefaultPlugin, Integer> plugins = enabled(here);
            plugins.keySet().stream().filter(plugin -> !plugin.serves(point)).forEach(plugin -> here.at("enabled")
                    .fault(plugin + " does not implement this extension point"));
            Set<DefaultPlugin> disabled = disabled(here);
            everywhere.forEach((plugin, weight) -> {
                if (plugin.serves(point) && !disabled.contains(plugin)) {
                    plugins.putIfAbsent(plugin, weight);
                }
            });
            if (plugins.isEmpty() && (point == ExtensionPoint.BIND || point == ExtensionPoint.QUEUE_SORT)) {
                here.fault("its plugin cannot be disabled");
            }
            all.put(point, Collections.unmodifiableMap(plugins));
        }
        return all;
    }

    private static Map<DefaultPlugin, Integer> enabled(ConfigField set) {
        Map<DefaultPlugin, Integer> plugins = new LinkedHashMap<>();
        for (ConfigField one : set.only("enabled", "disabled").at("enabled").items()) {
            int weight = Math.max(1, one.only("name", "weight").at("weight").number(0, HEAVIEST, 1));
            DefaultPlugin.named(one.at("name")).ifPresent(plugin -> plugins.put(plugin, weight));
        }
        return plugins;
    }

    /** A name that is not known disables nothing, as in Kubernetes: files outlive plugins. */
    private static Set<DefaultPlugin> disabled(ConfigField set) {
        List<String> names = set.at("disabled").items().stream()
                .map(one -> one.only("name", "weight").at("name").text(null))
                .toList();
        return Stream.of(DefaultPlugin.values())
                .filter(plugin -> names.contains("*") || names.contains(plugin.toString()))
                .collect(Collectors.toSet());
    }
}
