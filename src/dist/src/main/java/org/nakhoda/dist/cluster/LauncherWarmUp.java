package org.nakhoda.dist.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.HostDefaults;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.resolver.SettingsResolver;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.doctor.HostChecks;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.dist.status.ClusterStatus;
import org.nakhoda.dist.status.MasterReadiness;
import org.nakhoda.dist.status.NodeReadiness;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.host.pki.Kubeconfig;

/**
 * Walks through what every command and the supervisor do, in a folder of its own , so
 * that the classes for it can be archived.
 */
public final class LauncherWarmUp {
    private LauncherWarmUp() {}

    /** @param running of a master that may be asked */
    public static void run(DataDirectoryLayout running) throws Exception {
        Path data = Files.createTempDirectory("nakhoda-warm-up");
        try (ProgressReporter progress = new ProgressReporter(System.err, false)) {
            DataDirectoryLayout layout = new DataDirectoryLayout(data);
            new SettingsResolver(System.getenv(), HostDefaults.current()).resolve(Map.of(), Optional.empty());
            Settings settings = Settings.of(Map.of(
                    "data-dir", data.toString(), "node-name", "warm-up", "node-address", "127.0.0.1", "api-port", "1"));
            new ClusterPki(layout.pki(), Clock.systemUTC()).prepare(settings);
            Files.createDirectories(layout.run());
            SettingsFile.write(layout.settingsFile(), settings);
            Settings asked = SettingsFile.read(running.settingsFile());
            LauncherApiClient probe = LauncherApiClient.of(asked, running);
            Kubeconfig.writeAdmin(layout.adminKubeconfig(), layout.pki(), "https://127.0.0.1:1");
            new Containerd(layout).configure(settings);
            new MasterReadiness(probe, false).now();
            new NodeReadiness(asked, probe, probe, Instant.now()).now();
            new HostChecks(settings, DistributionLayout.current()).atOnce(false);
            probe.answer("/nothing").message();
            ClusterStatus.of(running).render();
        } finally {
            DirectoryTreeOperations.delete(data);
        }
    }
}
