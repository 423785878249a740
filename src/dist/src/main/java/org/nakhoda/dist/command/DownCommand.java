package org.nakhoda.dist.command;

import java.io.Console;
import java.nio.file.Files;
import java.util.List;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.cluster.ClusterStopper;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "down",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda down", "  nakhoda down --purge --yes"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Stop the cluster on this machine and remove its pods and network. The data is kept.")
final class DownCommand extends ClusterCommand {
    @Option(names = "--purge", description = "Permanently delete all cluster data, including volumes.")
    private boolean purge;

    @Option(names = "--keep-pods", description = "Leave pods and DNS running. The next `up` takes them over.")
    private boolean keepPods;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Override
    public Integer call() throws Exception {
        DataDirectoryLayout layout = layout();
        if (purge && keepPods) {
            throw new UserErrorException(
                    "--purge and --keep-pods cannot be used together: pods cannot run without their data");
        }
        if (!Files.isDirectory(layout.data())) {
            System.out.println("There is no cluster in " + layout.data() + ".");
            return 0;
        }
        if (purge && !yes && !confirmed(layout)) {
            System.out.println("Cancelled.");
            return 1;
        }
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            ClusterStopper stop = new ClusterStopper(layout, DistributionLayout.current(), progress);
            List<String> troubles = keepPods ? stop.runKeepingPods() : stop.run(purge);
            troubles.forEach(trouble -> System.err.println("failed: " + trouble));
            return troubles.isEmpty() ? 0 : 1;
        }
    }

    /** Who cannot be asked has decided by asking for it. */
    private static boolean confirmed(DataDirectoryLayout layout) {
        Console console = System.console();
        return console == null || "yes".equals(console.readLine("Delete everything in %s? Type yes: ", layout.data()));
    }
}
