package org.nakhoda.config.scheduler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

/** What the setting {@code scheduler-config} asks of the scheduler. */
public record SchedulerConfiguration(
        List<ProfileConfiguration> profiles,
        List<ExtenderConfiguration> extenders,
        Duration firstBackoff,
        Duration longestBackoff) {
    private static final String API_VERSION = "kubescheduler.config.k8s.io/v1";
    private static final String KIND = "KubeSchedulerConfiguration";
    private static final int LONGEST_BACKOFF_SECONDS = 86_400;

    public static final SchedulerConfiguration DEFAULT = read(new ConfigField(Json.object(), "", new ArrayList<>()));

    /** @throws InvalidSettingsException naming every fault of the file at once */
    public static SchedulerConfiguration of(Settings settings) {
        if (settings.schedulerConfig().isEmpty()) {
            return DEFAULT;
        }
        Path file = settings.schedulerConfig().get();
        try {
            return parse(Files.readString(file));
        } catch (IOException e) {
            throw refusal(List.of(
                    file + " cannot be read as UTF-8 text (" + e.getClass().getSimpleName() + ")"));
        }
    }

    /** @throws InvalidSettingsException naming every fault at once */
    public static SchedulerConfiguration parse(String yaml) {
        ConfigField root;
        try {
            root = new ConfigField(Yaml.parse(yaml), "", new ArrayList<>());
        } catch (YamlException e) {
            throw refusal(List.of(e.getMessage()));
        }
        root.at("apiVersion").oneOf(List.of(API_VERSION), null);
        root.at("kind").oneOf(List.of(KIND), null);
        SchedulerConfiguration read = read(root);
        if (!root.faults().isEmpty()) {
            throw refusal(root.faults());
        }
        return read;
    }

    private static InvalidSettingsException refusal(List<String> faults) {
        return new InvalidSettingsException(faults.stream()
                .map(fault -> Setting.SCHEDULER_CONFIG.key() + ": " + fault)
                .toList());
    }

    private static SchedulerConfiguration read(ConfigField root) {
        root.only(
                "apiVersion",
                "kind",
                "profiles",
                "extenders",
                "percentageOfNodesToScore",
                "podInitialBackoffSeconds",
                "podMaxBackoffSeconds",
                // of Kubernetes' own process, and without effect here
                "parallelism",
                "leaderElection",
                "clientConnection",
                "enableProfiling",
                "enableContentionProfiling",
                "delayCacheUntilActive");
        int first = root.at("podInitialBackoffSeconds").number(1, LONGEST_BACKOFF_SECONDS, 1);
        int longest = root.at("podMaxBackoffSeconds").number(first, LONGEST_BACKOFF_SECONDS, Math.max(first, 10));
        int percentage = root.at("percentageOfNodesToScore").number(0, 100, 0);
        List<ExtenderConfiguration> extenders = root.at("extenders").items().stream()
                .map(ExtenderConfiguration::read)
                .toList();
        if (extenders.stream()
                        .filter(extender -> !extender.bindVerb().isEmpty())
                        .count()
                > 1) {
            root.at("extenders").fault("only one extender may have a bindVerb");
        }
        List<String> theirs = extenders.stream()
                .flatMap(extender -> extender.ignoredResources().stream())
                .toList();
        List<ConfigField> stated = root.at("profiles").items();
        List<ProfileConfiguration> profiles = new ArrayList<>();
        for (ConfigField one :
                stated.isEmpty() ? List.of(new ConfigField(Json.object(), "profiles[0]", root.faults())) : stated) {
            ProfileConfiguration profile = ProfileConfiguration.read(one, stated.size() <= 1, percentage, theirs);
            if (profiles.stream().anyMatch(other -> other.schedulerName().equals(profile.schedulerName()))) {
                one.at("schedulerName").fault("another profile has this name");
            }
            profiles.add(profile);
        }
        return new SchedulerConfiguration(
                List.copyOf(profiles), extenders, Duration.ofSeconds(first), Duration.ofSeconds(longest));
    }
}
