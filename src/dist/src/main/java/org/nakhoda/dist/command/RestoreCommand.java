package org.nakhoda.dist.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.backup.RestoreOperation;
import org.nakhoda.dist.cluster.ClusterStarter;
import org.nakhoda.dist.cluster.ClusterStopper;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda restore --replace cluster.backup.gz"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Start a cluster from a backup.")
final class RestoreCommand extends ClusterCommand {
    @Parameters(paramLabel = "FILE", description = "A file that `nakhoda backup` wrote.")
    private Path file;

    @Option(
            names = "--as-of",
            paramLabel = "TIME|REVISION",
            description = "Restore an earlier state from the backup's history, such as 2026-03-01T12:00:00Z.")
    private String asOf;

    @Option(
            names = "--replace",
            description = "Stop the cluster in the data directory and replace its state. Volumes are kept.")
    private boolean replace;

    @Override
    SettingsHelp.Scope settingsInHelp() {
        return SettingsHelp.Scope.AS_UP;
    }

    @Override
    public Integer call() throws Exception {
        Settings settings = settings();
        if (settings.worker()) {
            throw new UserErrorException("this machine is a worker; restore the backup on a master");
        }
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        if (replace && !settings.embeddedDatabase()) {
            throw new UserErrorException(
                    "--replace does not change an external database. Run `nakhoda down`, drop or rename the"
                            + " schema nakhoda, and restore without --replace; volumes are kept");
        }
        RestoreTarget asked = asked();
        Path formerDatabase =
                layout.postgres().resolve("replaced-" + Instant.now().getEpochSecond());
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            progress.begin("checking " + file);
            RestoreOperation restore = new RestoreOperation(layout, encryption(settings));
            RestoreOperation.Placed placed = replace
                    ? restore.replace(file, asked, () -> stop(layout, progress), formerDatabase)
                    : restore.place(file, asked);
            progress.done("backup", "intact, created " + placed.header().created());
            ClusterStarter start = new ClusterStarter(settings, DistributionLayout.current(), progress);
            start.run();
            progress.close();
            System.out.print(summary(placed, layout));
            if (Files.exists(formerDatabase)) {
                System.out.println(
                        "The former database is kept as " + formerDatabase + ". Delete it when you no longer need it.");
            }
            System.out.print(UpCommand.summary(settings, start.server(), true));
        }
        return 0;
    }

    private static void stop(DataDirectoryLayout layout, ProgressReporter progress) throws Exception {
        List<String> troubles = new ClusterStopper(layout, DistributionLayout.current(), progress).run(false);
        if (!troubles.isEmpty()) {
            throw new UserErrorException(
                    "nothing was restored, because the cluster did not stop:\n" + String.join("\n", troubles));
        }
    }

    private static EncryptionConfiguration encryption(Settings settings) throws UserErrorException {
        try {
            return EncryptionConfiguration.of(settings);
        } catch (EncryptionException e) {
            throw new UserErrorException(e.getMessage());
        }
    }

    private RestoreTarget asked() throws UserErrorException {
        if (asOf == null) {
            return new RestoreTarget.Newest();
        }
        try {
            return RestoreTarget.parse(asOf);
        } catch (IllegalArgumentException e) {
            throw new UserErrorException("--as-of: " + e.getMessage());
        }
    }

    private static String summary(RestoreOperation.Placed placed, DataDirectoryLayout layout) {
        return """

                The state is as of revision %s. %s
                What was restored is kept as %s.
                """.formatted(
                placed.asOf(),
                placed.withKeys()
                        ? "The keys were restored from the backup: existing tokens and kubeconfigs" + " remain valid."
                        : "The backup contains no keys: unless you restored " + layout.pki()
                                + " first, new keys\nwere generated, and existing tokens and kubeconfigs are"
                                + " no longer valid.",
                layout.restore().resolve("restored.gz"));
    }
}
