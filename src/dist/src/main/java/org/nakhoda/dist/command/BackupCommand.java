package org.nakhoda.dist.command;

import java.nio.file.Path;
import java.util.Set;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.dist.backup.BackupOperation;
import org.nakhoda.dist.progress.ProgressReporter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda backup --with-keys cluster.backup.gz"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Back up the running cluster's state and history to a file.")
final class BackupCommand extends ClusterCommand {
    @Parameters(
            paramLabel = "FILE",
            description = "The file to write. An existing one is replaced only when the backup is complete.")
    private Path file;

    @Option(names = "--with-keys", description = "Include this machine's keys and certificates (DATA_DIR/pki).")
    private boolean withKeys;

    @Override
    public Integer call() throws Exception {
        Set<KeyId> needed;
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            needed = new BackupOperation(layout(), progress)
                    .write(file, withKeys)
                    .encryptionKeys();
        }
        System.out.println();
        if (withKeys) {
            System.out.println("warning: anyone who can read " + file
                    + " has full access to the cluster; protect it like a private key");
        } else {
            System.out.println("The backup contains the cluster's Secrets, but not its keys and certificates: back up "
                    + layout().pki() + " too, or use --with-keys.");
        }
        if (!needed.isEmpty()) {
            System.out.println("Restoring it requires " + KeyId.inWords(needed)
                    + ": keep the encryption-provider-config file, separately from the backup.");
        }
        return 0;
    }
}
