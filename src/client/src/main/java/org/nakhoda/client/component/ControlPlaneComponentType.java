package org.nakhoda.client.component;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

/** A control plane component that can run separately from the API server. */
public enum ControlPlaneComponentType {
    SCHEDULER("scheduler", Setting.SCHEDULER_KUBECONFIG),
    CONTROLLERS("controller-manager", Setting.CONTROLLERS_KUBECONFIG);

    private final String certificate;
    private final Setting kubeconfig;

    ControlPlaneComponentType(String certificate, Setting kubeconfig) {
        this.certificate = certificate;
        this.kubeconfig = kubeconfig;
    }

    /** The base name of its files among the cluster's keys. */
    public String certificate() {
        return certificate;
    }

    /** As Kubernetes calls it, and its Lease. */
    public String component() {
        return "kube-" + certificate;
    }

    /** 0 if a master with these settings does not serve its metrics on a port of their own. */
    public int metricsPort(Settings settings) {
        if (!settings.embeddedComponents()) {
            return 0;
        }
        return this == SCHEDULER
                ? settings.metrics().schedulerPort()
                : settings.metrics().controllerPort();
    }

    /**
     * @return empty unless the settings have a kubeconfig for this component
     * @throws InvalidSettingsException if the kubeconfig is unreadable or invalid
     */
    public Optional<ClientConfiguration> connection(Settings settings) {
        String file = SettingsFile.value(kubeconfig, settings);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            ClientConfiguration connection = ClientConfiguration.byKubeconfig(Path.of(file));
            return Optional.of(settings.masterUrl().map(connection::at).orElse(connection));
        } catch (RuntimeException e) {
            // a parser's message would quote the file, keys and all
            throw new InvalidSettingsException(List.of(kubeconfig.key() + ": " + file
                    + (Files.isReadable(Path.of(file))
                            ? " is not a kubeconfig with a current context"
                            : " cannot be read")
                    + "; `nakhoda kubeconfig --for " + name().toLowerCase(Locale.ROOT) + "` on a master prints one"));
        }
    }
}
