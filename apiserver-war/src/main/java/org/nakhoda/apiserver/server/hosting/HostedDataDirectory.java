package org.nakhoda.apiserver.server.hosting;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.datadir.CommandLock;
import org.nakhoda.host.datadir.DataDirectoryCheck;
import org.nakhoda.host.datadir.DataPermissions;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.join.JoinParameters;
import org.nakhoda.host.join.MasterJoiner;
import org.nakhoda.host.pki.CertificateRenewal;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.host.pki.Kubeconfig;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.PortCheck;
import org.nakhoda.host.process.ProcessRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data folder of a master that has no launcher: checked, given keys, kept from other processes, its certificates renewed. */
final class HostedDataDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HostedDataDirectory.class);

    private final Settings settings;
    private final PidFile holder;
    private final Thread renewal;

    private HostedDataDirectory(Settings settings, DataDirectoryLayout layout) throws IOException {
        this.settings = settings;
        this.holder = new PidFile(layout.run(), PidFile.SERVER);
        holder.write(ProcessRef.of(ProcessHandle.current().pid()).orElseThrow());
        this.renewal =
                new Thread(new CertificateRenewal(layout, settings, Clock.systemUTC(), () -> {}), "certificates");
        renewal.setDaemon(true);
        renewal.start();
    }

    /** @throws UserErrorException if who runs the server has to do something */
    static HostedDataDirectory open(Settings asked) throws Exception {
        if (asked.worker()) {
            throw new UserErrorException("master-url: is a worker's setting, but the WAR is a master; if "
                    + asked.dataDir() + " is a worker's data directory, choose another with --data-dir");
        }
        // no agent runs here, and the token is written nowhere
        Settings settings = SettingsFile.with(asked, Map.of(Setting.CONTROL_PLANE_ONLY, "true", Setting.JOIN, ""));
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        Optional<String> join = asked.hosted().join();
        check(settings, layout, join.isPresent());
        if (join.isPresent()) {
            JoinParameters invitation = JoinParameters.parse(join.get());
            settings = new MasterJoiner(settings, new Logged())
                    .run(invitation.server(), invitation.token(), invitation.hash(), () -> {});
        }
        try (CommandLock lock = CommandLock.take(layout)) {
            DataPermissions.restrict(settings);
            PrivateFiles.createDirectory(layout.logs());
            if (settings.embeddedDatabase()) {
                DirectoryTreeOperations.createPassable(layout.postgres());
            }
            new ClusterPki(layout.pki(), Clock.systemUTC()).prepare(settings);
            Kubeconfig.writeAdmin(
                    layout.adminKubeconfig(), layout.pki(), settings.apiServer().toString());
            SettingsFile.write(layout.settingsFile(), settings);
            return new HostedDataDirectory(settings, layout);
        }
    }

    private static void check(Settings settings, DataDirectoryLayout layout, boolean joins)
            throws IOException, UserErrorException {
        List<String> faults = new ArrayList<>(new DataDirectoryCheck(settings).faults());
        if (new PidFile(layout.run(), PidFile.SUPERVISOR).running().isPresent()) {
            faults.add("`nakhoda up` runs a cluster in " + layout.data()
                    + "; stop it with `nakhoda down`, or choose another directory with --data-dir");
        }
        if (!joins && Files.exists(layout.joining())) {
            faults.add(layout.data() + " has not finished joining a cluster; set --join again");
        }
        PortCheck.fault(settings.apiAddress(), settings.apiPort(), Setting.API_PORT.key())
                .ifPresent(faults::add);
        if (joins || Files.isDirectory(layout.masters())) {
            // a database that there is may have outlived its server, and is taken over with its port
            faults.addAll(PortCheck.faultsOfSeveral(
                    settings.masterPorts(), settings.embeddedDatabase() && !Files.isDirectory(layout.database())));
        }
        if (!faults.isEmpty()) {
            throw new UserErrorException(String.join(". Also: ", faults));
        }
    }

    /** With what the cluster that was joined has in the place of what was asked for. */
    Settings settings() {
        return settings;
    }

    @Override
    public void close() throws IOException {
        renewal.interrupt();
        holder.delete();
    }

    private static final class Logged implements MasterJoiner.Report {
        @Override
        public void begin(String step) {
            say(step);
        }

        @Override
        public void done(String step, String remark) {
            say(step + ": " + remark);
        }

        @Override
        public void say(String line) {
            LOG.info(line.strip());
        }
    }
}
