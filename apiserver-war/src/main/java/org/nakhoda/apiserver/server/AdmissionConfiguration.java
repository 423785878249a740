package org.nakhoda.apiserver.server;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.apiserver.admission.optional.EventRateLimit;
import org.nakhoda.apiserver.admission.optional.PodNodeSelector;
import org.nakhoda.apiserver.admission.podsecurity.PodSecurityConfiguration;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import org.nakhoda.apiserver.configfile.ReloadingConfig;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.db.store.ClusterStore;

/** Kubernetes' AdmissionConfiguration: the configuration of single plugins, inline or in files of their own. It is read once, as by kube-apiserver. */
record AdmissionConfiguration(
        PodSecurityConfiguration podSecurity, PodNodeSelector nodeSelector, Optional<EventRateLimit> eventRateLimit) {
    /** @throws IllegalArgumentException naming every error in the files */
    static AdmissionConfiguration of(Optional<Path> file, ClusterStore store, InstantSource clock) {
        return file.map(path -> ReloadingConfig.readOnce(
                        Setting.ADMISSION_CONTROL_CONFIG_FILE,
                        path,
                        content -> of(plugins(content, path), store, clock)))
                .orElseGet(() -> of(Map.<String, ConfigFileField>of(), store, clock));
    }

    private static AdmissionConfiguration of(
            Map<String, ConfigFileField> plugins, ClusterStore store, InstantSource clock) {
        return new AdmissionConfiguration(
                Optional.ofNullable(plugins.get("PodSecurity"))
                        .map(PodSecurityConfiguration::read)
                        .orElse(PodSecurityConfiguration.DEFAULT),
                new PodNodeSelector(
                        store,
                        plugins.getOrDefault(
                                "PodNodeSelector", new ConfigFileField(Json.object(), FieldPath.ROOT, fault -> {}))),
                Optional.ofNullable(plugins.get("EventRateLimit")).map(config -> new EventRateLimit(config, clock)));
    }

    private static Map<String, ConfigFileField> plugins(ConfigFileField content, Path file) {
        content.get("kind").oneOf(List.of("AdmissionConfiguration"));
        content.get("apiVersion").oneOf(List.of("apiserver.config.k8s.io/v1", "apiserver.k8s.io/v1alpha1"));
        content.only(List.of("apiVersion", "kind", "plugins"));
        Map<String, ConfigFileField> plugins = new HashMap<>();
        for (ConfigFileField plugin : content.get("plugins").items()) {
            plugin.only(List.of("name", "path", "configuration"));
            plugin.get("name")
                    .oneOf(List.of("PodSecurity", "EventRateLimit", "PodNodeSelector"))
                    .ifPresent(name -> configuration(plugin, file).ifPresent(config -> {
                        if (plugins.put(name, config) != null) {
                            plugin.get("name").fault(name + " is given twice");
                        }
                    }));
        }
        return plugins;
    }

    private static Optional<ConfigFileField> configuration(ConfigFileField plugin, Path file) {
        ConfigFileField path = plugin.get("path");
        if (plugin.get("configuration").given()) {
            return Optional.of(plugin.get("configuration"));
        }
        return path.requiredText().isEmpty()
                ? Optional.empty()
                : ConfigFileField.read(file.resolveSibling(path.text()), path::fault);
    }
}
