package org.nakhoda.dist.doctor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.HostAddress;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.host.HostNameWorkaround;
import org.nakhoda.dist.host.HostPackages;
import org.nakhoda.dist.host.HostProcessFinder;
import org.nakhoda.dist.host.KernelFeatures;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.dist.runtime.CriSocketCheck;
import org.nakhoda.host.datadir.DataDirectoryCheck;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.PortCheck;

/** What a start with some settings needs of this machine. What still runs of the same cluster holds its ports by right. */
public final class HostChecks {
    private static final List<Path> RESOLVER_FILES =
            List.of(Path.of("/etc/resolv.conf"), Path.of("/run/systemd/resolve/resolv.conf"));

    private final Settings settings;
    private final DistributionLayout distribution;
    private final DataDirectoryLayout layout;

    public HostChecks(Settings settings, DistributionLayout distribution) {
        this.settings = settings;
        this.distribution = distribution;
        this.layout = new DataDirectoryLayout(settings.dataDir());
    }

    /**
     * What can be known at once.
     *
     * @param several whether the ports of several masters must be free, too
     */
    public List<PreflightCheck> atOnce(boolean several) {
        List<PreflightCheck> checks = new ArrayList<>();
        if (!settings.controlPlaneOnly()) {
            checks.add(PreflightCheck.one("user", this::userFault));
        }
        List<String> hosted = Setting.HOSTED.stream()
                .filter(setting -> !SettingsFile.value(setting, settings).isEmpty())
                .map(setting ->
                        setting.key() + ": applies only to the WAR in your own application server; remove it from"
                                + " the environment and from nakhoda.properties (with the launcher, use"
                                + " database-url and `nakhoda join`)")
                .toList();
        if (!hosted.isEmpty()) {
            checks.add(new PreflightCheck("settings", () -> hosted));
        }
        if (settings.schedulerConfig().isPresent()) {
            checks.add(new PreflightCheck("scheduler", this::schedulerFaults));
        }
        checks.add(dataFolder());
        checks.add(new PreflightCheck("ports", () -> portFaults(several)));
        if (!settings.worker()) {
            checks.add(PreflightCheck.one("host name", HostNameWorkaround::fault));
        }
        if (!settings.controlPlaneOnly()) {
            checks.add(new PreflightCheck("networks", this::networkFaults));
        }
        if (!settings.controlPlaneOnly() && settings.containerdConfigDir().isPresent()) {
            checks.add(PreflightCheck.one(
                    "containerd configuration", () -> new Containerd(layout).configurationFault(settings)));
        }
        settings.criSocket()
                .filter(socket -> !settings.controlPlaneOnly())
                .ifPresent(socket ->
                        checks.add(PreflightCheck.one("container runtime", () -> CriSocketCheck.fault(socket))));
        settings.externalDatabase()
                .filter(database -> !settings.worker() && !masterRuns())
                .ifPresent(database -> checks.add(
                        PreflightCheck.one("database", () -> DatabasePreflightRunner.fault(database, distribution))));
        return List.copyOf(checks);
    }

    private List<String> networkFaults() throws IOException {
        boolean fresh = !Files.exists(layout.settingsFile());
        List<String> faults = new ArrayList<>(
                NetworkOverlapCheck.faults(settings, NetworkOverlapCheck.here(settings, HostAddress.all(), fresh)));
        NetworkOverlapCheck.loopbackFault(settings).ifPresent(faults::add);
        for (Path file : RESOLVER_FILES) {
            if (fresh && Files.isReadable(file)) {
                faults.addAll(NetworkOverlapCheck.nameServerFaults(
                        settings, Files.readAllLines(file, StandardCharsets.ISO_8859_1)));
            }
        }
        return faults.stream().distinct().toList();
    }

    private List<String> schedulerFaults() {
        try {
            SchedulerConfiguration.of(settings);
            return List.of();
        } catch (InvalidSettingsException e) {
            return e.faults();
        }
    }

    /** Whether the data folder can hold a cluster. */
    public PreflightCheck dataFolder() {
        return new PreflightCheck("data directory", () -> {
            List<String> faults = new ArrayList<>(new DataDirectoryCheck(settings).faults());
            if (!settings.controlPlaneOnly() && settings.criSocket().isEmpty()) {
                new Containerd(layout).socketFault().ifPresent(faults::add);
            }
            return faults;
        });
    }

    /** What a node needs besides, and can be looked at when the host's packages are there. */
    public List<PreflightCheck> ofNode() {
        return settings.controlPlaneOnly() ? List.of() : List.of(new PreflightCheck("kernel", this::kernelFaults));
    }

    private List<String> kernelFaults() throws IOException, InterruptedException {
        boolean ownRuntime = settings.criSocket().isEmpty();
        List<String> faults = KernelFeatures.lacks(ownRuntime);
        Path root = layout.containerd().resolve("root");
        return faults.isEmpty() && ownRuntime && !Files.exists(root)
                ? KernelFeatures.layersFault(root).stream().toList()
                : faults;
    }

    /** The packages that are missing; a start installs them where it can. */
    public List<String> missingPackages() {
        return settings.controlPlaneOnly()
                ? List.of()
                : HostPackages.missing(settings.criSocket().isEmpty(), settings.cniBinDir());
    }

    private Optional<String> userFault() {
        return "root".equals(System.getProperty("user.name"))
                ? Optional.empty()
                : Optional.of("a node runs containers and needs root: run this with sudo, or start only the control"
                        + " plane with --control-plane-only");
    }

    private boolean masterRuns() {
        return runs(ClusterProcessSpecs.MASTER);
    }

    private boolean runs(String component) {
        return new PidFile(layout.run(), component).running().isPresent();
    }

    private List<String> portFaults(boolean several) throws IOException {
        List<String> faults = new ArrayList<>();
        if (!settings.worker() && !masterRuns()) {
            PortCheck.fault(settings.apiAddress(), settings.apiPort(), "api-port")
                    .ifPresent(faults::add);
            if (several) {
                // a database that outlived its master is taken over with its port
                faults.addAll(PortCheck.faultsOfSeveral(
                        settings.masterPorts(), settings.embeddedDatabase() && !databaseRuns()));
            }
        }
        if (!settings.controlPlaneOnly() && !runs(ClusterProcessSpecs.NODE)) {
            PortCheck.fault(PortCheck.ANY_ADDRESS, settings.kubeletPort(), "kubelet-port")
                    .ifPresent(faults::add);
        }
        return faults;
    }

    private boolean databaseRuns() throws IOException {
        return Files.isDirectory(layout.postgres())
                && !HostProcessFinder.withArgument(layout.postgres() + "/", "postgres")
                        .isEmpty();
    }
}
