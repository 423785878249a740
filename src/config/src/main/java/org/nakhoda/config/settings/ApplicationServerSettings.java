package org.nakhoda.config.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The values of {@link Setting#HOSTED}.
 *
 * @param join has a secret in it
 */
public record ApplicationServerSettings(
        Optional<String> dataSource,
        Optional<String> join,
        Optional<Path> schedulerKubeconfig,
        Optional<Path> controllersKubeconfig) {

    static ApplicationServerSettings read(SettingsReader reader, List<String> faults) {
        ApplicationServerSettings read = new ApplicationServerSettings(
                text(reader, Setting.DATA_SOURCE),
                text(reader, Setting.JOIN),
                reader.file(Setting.SCHEDULER_KUBECONFIG),
                reader.file(Setting.CONTROLLERS_KUBECONFIG));
        if (read.dataSource.isPresent() && text(reader, Setting.DATABASE_URL).isPresent()) {
            faults.add("data-source: cannot be used together with database-url");
        }
        if (!read.dataSource.orElse("").matches("(java:)?[^:]*")) {
            faults.add("data-source: must be a JNDI name, such as jdbc/nakhoda; for a JDBC URL use database-url");
        }
        if (read.join.isPresent() && read.partsOnly()) {
            faults.add("join: cannot be used with scheduler-kubeconfig or controllers-kubeconfig, because no"
                    + " master runs in this server");
        }
        return read;
    }

    private static Optional<String> text(SettingsReader reader, Setting setting) {
        return Optional.of(reader.text(setting)).filter(value -> !value.isEmpty());
    }

    /** Whether the scheduler, the controllers or both run here for masters elsewhere. */
    public boolean partsOnly() {
        return schedulerKubeconfig.isPresent() || controllersKubeconfig.isPresent();
    }
}
