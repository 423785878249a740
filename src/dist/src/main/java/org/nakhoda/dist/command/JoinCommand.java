package org.nakhoda.dist.command;

import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.cluster.ClusterStarter;
import org.nakhoda.dist.masters.MasterJoinWaiter;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.worker.WorkerJoiner;
import org.nakhoda.host.join.BootstrapToken;
import org.nakhoda.host.join.CaCertHash;
import org.nakhoda.host.join.JoinParameters;
import org.nakhoda.host.join.MasterJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "join",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda join --token TOKEN --ca-hash HASH https://10.0.0.5:6443"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Join this machine to a cluster as a worker, or with --control-plane as a master.",
            "`nakhoda token --worker` or `nakhoda token` on a master prints the whole command."
        })
final class JoinCommand extends ClusterCommand {

    @Parameters(paramLabel = "URL", description = "A master's API server.")
    private String server;

    @Option(names = "--token", required = true, description = "The join token that `nakhoda token` printed.")
    private String token;

    @Option(
            names = "--ca-hash",
            required = true,
            description = "SHA-256 of the public key of the cluster's CA, to verify the server.")
    private String hash;

    @Option(names = "--control-plane", description = "Join as a master.")
    private boolean controlPlane;

    @Override
    SettingsHelp.Scope settingsInHelp() {
        return SettingsHelp.Scope.ALL;
    }

    @Override
    public Integer call() throws Exception {
        BootstrapToken parsedToken = BootstrapToken.parse(token);
        CaCertHash parsedHash = CaCertHash.parse(hash);
        URI url = JoinParameters.url(server);
        if (controlPlane) {
            asMaster(url, parsedToken, parsedHash);
        } else {
            asWorker(url, parsedToken, parsedHash);
        }
        return 0;
    }

    private void asWorker(URI url, BootstrapToken parsedToken, CaCertHash parsedHash) throws Exception {
        Settings asked = SettingsFile.with(settings(), Map.of(Setting.MASTER_URL, url.toString()));
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            Settings agreed = new WorkerJoiner(asked, progress, InstantSource.system())
                    .run(parsedToken, parsedHash, () -> new ClusterStarter(
                                    asked, DistributionLayout.current(), progress)
                            .checkHost(false));
            ClusterStarter start = new ClusterStarter(agreed, DistributionLayout.current(), progress);
            boolean fresh = start.run();
            progress.close();
            System.out.print(UpCommand.summary(agreed, start.server(), fresh));
        }
    }

    private void asMaster(URI url, BootstrapToken parsedToken, CaCertHash parsedHash) throws Exception {
        Settings asked = settings();
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            Settings agreed = new MasterJoiner(asked, progress)
                    .run(url, parsedToken, parsedHash, () -> new ClusterStarter(
                                    asked, DistributionLayout.current(), progress)
                            .checkHost(true));
            ClusterStarter start = new ClusterStarter(agreed, DistributionLayout.current(), progress);
            boolean fresh =
                    start.run(() -> MasterJoinWaiter.at(agreed, url, progress).await(start::requireHope));
            progress.close();
            System.out.print(UpCommand.summary(agreed, start.server(), fresh));
            System.out.println("      nakhoda masters shows all masters; `nakhoda up --data-dir " + agreed.dataDir()
                    + "` starts this one again");
        }
    }
}
